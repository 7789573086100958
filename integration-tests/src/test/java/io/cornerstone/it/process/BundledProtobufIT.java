package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The server's jar has a newer protobuf than the one that its classes are compiled against. The JVM
 * would report a misfit only when a request reaches that code.
 */
class BundledProtobufIT {
  private static final String PROTOBUF = "com/google/protobuf/";

  private final Path jar =
      Path.of(System.getProperty("cornerstone.root"), "cli/target/cornerstone-server.jar");
  private final URLClassLoader loader;
  private final Map<String, Type> types = new HashMap<>();

  /** The members include the inherited ones. */
  private record Type(boolean isOfProtobuf, Set<String> members) {}

  BundledProtobufIT() throws IOException {
    loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
  }

  @AfterEach
  void close() throws IOException {
    loader.close();
  }

  @Test
  void hasProtobuf4() throws ReflectiveOperationException {
    Class<?> version = loader.loadClass("com.google.protobuf.RuntimeVersion");
    assertThat(version.getField("MAJOR").get(null)).isEqualTo(4);
  }

  @Test
  void eachClassThatUsesProtobufLinks() throws IOException, ClassNotFoundException {
    Set<String> users = new TreeSet<>();
    Set<String> missing = new TreeSet<>();
    for (String name : ourClasses()) {
      for (PoolEntry entry : read(name).orElseThrow().constantPool()) {
        if (entry instanceof MemberRefEntry use && type(use.owner()).isOfProtobuf()) {
          users.add(name);
          String member = use.name() + " " + use.type();
          if (!type(use.owner()).members().contains(member)) {
            missing.add(name + " uses " + use.owner().asInternalName() + "." + member);
          }
        }
      }
    }
    assertThat(missing).isEmpty();
    assertThat(users).hasSizeGreaterThan(100);
    for (String name : users) {
      // Reflection makes the JVM verify the class.
      var _ = loader.loadClass(name.replace('/', '.')).getDeclaredFields();
    }
  }

  private List<String> ourClasses() throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.stream()
          .map(JarEntry::getName)
          .filter(name -> name.startsWith("io/cornerstone/") && name.endsWith(".class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .toList();
    }
  }

  private Type type(ClassEntry entry) {
    String name = entry.asInternalName();
    Type known = types.get(name);
    if (known != null) {
      return known;
    }
    boolean isOfProtobuf = name.startsWith(PROTOBUF);
    Set<String> members = new HashSet<>();
    ClassModel model = read(name).orElse(null);
    if (model != null) {
      model.fields().forEach(field -> members.add(field.fieldName() + " " + field.fieldType()));
      model.methods().forEach(one -> members.add(one.methodName() + " " + one.methodType()));
      Set<ClassEntry> parents = new HashSet<>(model.interfaces());
      model.superclass().ifPresent(parents::add);
      for (ClassEntry parent : parents) {
        isOfProtobuf |= type(parent).isOfProtobuf();
        members.addAll(type(parent).members());
      }
    }
    Type type = new Type(isOfProtobuf, members);
    types.put(name, type);
    return type;
  }

  /** Returns nothing for an array, and for a class of an optional library. */
  private Optional<ClassModel> read(String name) {
    try (InputStream bytes = loader.getResourceAsStream(name + ".class")) {
      return bytes == null
          ? Optional.empty()
          : Optional.of(ClassFile.of().parse(bytes.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
