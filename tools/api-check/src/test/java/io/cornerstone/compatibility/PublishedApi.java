package io.cornerstone.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import javax.tools.ToolProvider;

/** Finds the published API of a checkout, whose classes must be on the class path. */
final class PublishedApi {
  /** Packages that are API whether or not a module descriptor exports them. */
  private static final List<String> PACKAGES =
      List.of(
          "io.cornerstone.cli.gateway",
          "io.cornerstone.cli.proxy",
          "io.cornerstone.client.observe.micrometer",
          "io.cornerstone.client.observe.opentelemetry",
          "io.cornerstone.spring",
          "io.cornerstone.spring.shedlock",
          "io.cornerstone.spring.test");

  private static final String PROGRAM = "io.cornerstone.cli.server";
  private static final String PROTOCOL = "io.cornerstone.protocol.wire";

  private static final Pattern MODULE = Pattern.compile("(?m)^(?:open )?module ([\\w.]+)");
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?m)^\\s*(exports|requires transitive)\\s+([\\w.]+);");

  private final Path root;
  private final JavaApi api;

  PublishedApi(Path root) {
    this.root = root;
    List<String> options =
        List.of("-proc:none", "-classpath", System.getProperty("java.class.path"));
    api =
        new JavaApi(
            (JavacTask)
                ToolProvider.getSystemJavaCompiler()
                    .getTask(null, null, null, options, null, null));
  }

  /** Lists the modules and their types. */
  Listing types() throws IOException {
    Listing listing = new Listing();
    Set<String> packages = new TreeSet<>(PACKAGES);
    for (Path descriptor : moduleDescriptors()) {
      String text = Files.readString(descriptor);
      String module = MODULE.matcher(text).results().findFirst().orElseThrow().group(1);
      for (Matcher directive = DIRECTIVE.matcher(text); directive.find(); ) {
        listing.add("module " + module, directive.group(1) + " " + directive.group(2));
        if (directive.group(1).equals("exports")) {
          packages.add(directive.group(2));
        }
      }
    }
    Stream.concat(
            packages.stream().flatMap(name -> api.typesOf(name).stream()),
            api.typesOf(PROGRAM).stream()
                .filter(type -> type.getSimpleName().contentEquals("Main")))
        .forEach(type -> api.list(type, listing));
    return listing;
  }

  private List<Path> moduleDescriptors() throws IOException {
    try (Stream<Path> modules = Files.list(root)) {
      return modules
          .map(module -> module.resolve("src/main/module/module-info.java"))
          .filter(Files::exists)
          .toList();
    }
  }

  /** Lists the messages, enums and services of the wire protocol. */
  Listing protocol() throws ReflectiveOperationException {
    Listing listing = new Listing();
    for (TypeElement type : api.typesOf(PROTOCOL)) {
      if (type.toString().endsWith("Proto")) {
        FileDescriptor file =
            (FileDescriptor) Class.forName(type.toString()).getMethod("getDescriptor").invoke(null);
        file.getMessageTypes().forEach(message -> list(message, listing));
        file.getEnumTypes().forEach(values -> list(values, listing));
        file.getServices().forEach(service -> list(service, listing));
      }
    }
    return listing;
  }

  private static void list(Descriptor message, Listing listing) {
    for (FieldDescriptor field : message.getFields()) {
      String type =
          switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
          };
      String oneof =
          field.getContainingOneof() == null ? "" : " in " + field.getContainingOneof().getName();
      listing.add(
          "message " + message.getFullName(),
          (field.isRepeated() ? "repeated " : "")
              + type
              + " "
              + field.getName()
              + " = "
              + field.getNumber()
              + oneof);
    }
    message.getNestedTypes().forEach(nested -> list(nested, listing));
    message.getEnumTypes().forEach(nested -> list(nested, listing));
  }

  private static void list(EnumDescriptor values, Listing listing) {
    values
        .getValues()
        .forEach(value ->
            listing.add(
                "enum " + values.getFullName(), value.getName() + " = " + value.getNumber()));
  }

  private static void list(ServiceDescriptor service, Listing listing) {
    for (MethodDescriptor method : service.getMethods()) {
      String request =
          (method.isClientStreaming() ? "stream " : "") + method.getInputType().getFullName();
      String response =
          (method.isServerStreaming() ? "stream " : "") + method.getOutputType().getFullName();
      listing.add(
          "service " + service.getFullName(), method.getName() + "(" + request + "): " + response);
    }
  }
}
