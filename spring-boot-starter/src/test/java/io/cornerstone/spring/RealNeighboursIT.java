package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.annotation.Configuration;

/** The starter beside the real Eureka, Consul, devtools and AOT processor. */
@WithCluster
@EnabledIfSystemProperty(
    named = "cornerstone.neighbours",
    matches = "true",
    disabledReason = "tools/spring/test runs it, with these libraries on the class path")
class RealNeighboursIT {
  private static final String REGISTRIES = "eureka|consul|netflix";
  private static final String AHEAD_OF_TIME = "-Dspring.aot.enabled=true";

  @TempDir Path folder;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {}

  @ParameterizedTest
  @CsvSource({"eureka,false", "consul,false", "eureka,true", "consul,true", "none,false"})
  void registersWhereTheApplicationDid(
      String other, boolean isAskedFor, TestNamespace keys, Client client) throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer mock =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mock.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().getPath());
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(other.equals("eureka") ? 204 : 200, -1);
          exchange.close();
        });
    mock.start();
    try (var context =
        new SpringApplicationBuilder(Shop.class)
            .registerShutdownHook(false)
            .properties(settings(keys, other, mock.getAddress().getPort()))
            .run(isAskedFor ? "--cornerstone.discovery.enabled=true" : "--unrelated=1")) {
      if (!other.equals("none")) {
        Contexts.until(() -> requests.toString().matches(".*(apps/SHOP|service/register).*"));
      }
      assertThat(client.kv().get(KeyRange.prefix("services/shop/")).join().kvs())
          .hasSize(isAskedFor || other.equals("none") ? 1 : 0);
      assertThat(context.getBean(Registration.class).getClass().getName())
          .containsIgnoringCase(other.equals("none") ? "cornerstone" : other);
      assertThat(context.getBeansOfType(ServiceRegistryEndpoint.class)).hasSize(1);
    } finally {
      mock.stop(0);
    }
  }

  /** Both clients get the mock's address, also the one that is switched off. */
  private static String[] settings(TestNamespace keys, String other, int port) {
    return new String[] {
      "spring.application.name=shop",
      "server.address=127.0.0.1",
      "server.port=0",
      "management.endpoints.web.exposure.include=*",
      "spring.cloud.inetutils.ignored-interfaces=.*",
      "cornerstone.endpoints=" + String.join(",", keys.endpoints()),
      "cornerstone.key-prefix=" + keys.prefix(),
      "cornerstone.discovery.drain-delay=0",
      "eureka.client.enabled=" + other.equals("eureka"),
      "eureka.client.service-url.defaultZone=http://127.0.0.1:" + port + "/eureka/",
      "eureka.client.fetch-registry=false",
      "eureka.client.should-unregister-on-shutdown=false",
      "eureka.instance.hostname=127.0.0.1",
      "spring.cloud.consul.enabled=" + other.equals("consul"),
      "spring.cloud.consul.host=127.0.0.1",
      "spring.cloud.consul.port=" + port,
      "spring.cloud.consul.discovery.catalog-services-watch.enabled=false"
    };
  }

  @Test
  void readsPolymorphicPayloadsUnderDevtools(TestNamespace keys, Client client) throws Exception {
    assertThat(handleACat(classPathWithout(REGISTRIES), "-Dunused=1", keys, client))
        .isEqualTo("hello RestartClassLoader");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void processesAheadOfTimeWithoutTheCluster(
      boolean knowsEndpoints, TestNamespace keys, Client client) throws Exception {
    String path =
        knowsEndpoints // Nothing listens there.
            ? processAheadOfTime("--cornerstone.endpoints=127.0.0.1:" + Ports.free())
            : processAheadOfTime();
    assertThat(handleACat(path, AHEAD_OF_TIME, keys, client)).startsWith("hello");
  }

  @Test
  void theStartAndNotTheBuildDecidesOnBackgroundWork(TestNamespace keys, Client client)
      throws Exception {
    String off = "--cornerstone.background.enabled=false";
    String path = processAheadOfTime(off);
    assertThat(handleACat(path, AHEAD_OF_TIME, keys, client)).startsWith("hello");

    Process process = start(path, AHEAD_OF_TIME, keys, off);
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("it ends without its listener").isTrue();
      assertThat(process.exitValue()).as(this::log).isZero();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Returns the class path of the processed application. */
  private String processAheadOfTime(String... arguments) throws Exception {
    String path = classPathWithout(REGISTRIES + "|devtools");
    List<String> build =
        new ArrayList<>(
            List.of(
                "-cp",
                path,
                "org.springframework.boot.SpringApplicationAotProcessor",
                ProcessApplication.class.getName()));
    Stream.of("sources", "resources", "classes")
        .forEach(name -> build.add(folder.resolve(name).toString()));
    build.addAll(List.of("demo", "demo"));
    build.addAll(List.of(arguments));
    assertThat(java(build).waitFor()).as(this::log).isZero();
    compile(path);
    return folder.resolve("classes") + File.pathSeparator + path;
  }

  private void compile(String path) throws IOException {
    String classes = folder.resolve("classes").toString();
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-d", classes, "-cp", classes + File.pathSeparator + path));
    try (Stream<Path> files = Files.walk(folder.resolve("sources"))) {
      files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
  }

  /** Puts the item after the start, so the process must stay alive for its listener. */
  private String handleACat(String path, String option, TestNamespace keys, Client client)
      throws Exception {
    client.kv().put("config/zoo/greeting", "hello").join();
    Process process = start(path, option, keys);
    try (Coordinator producer = Coordinator.of(client)) {
      awaitWhileAlive(process, () -> log().contains("Started ProcessApplication"));
      CoordinatedQueue<String> animals = producer.queue("animals", Codec.UTF8);
      animals.put(
          "{\"@class\": \"%s\", \"name\": \"Tom\"}"
              .formatted(ProcessApplication.Cat.class.getName()));
      awaitWhileAlive(
          process,
          () ->
              !animals.deadLetters(1).isEmpty()
                  || client.kv().get("seen").join().first().isPresent());
      assertThat(animals.deadLetters(1)).as(this::log).isEmpty();
      return client.kv().get("seen").join().kvs().get(0).value().utf8();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(String path, String option, TestNamespace keys, String... more)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                option,
                "-cp",
                path,
                ProcessApplication.class.getName(),
                "--cornerstone.endpoints=" + String.join(",", keys.endpoints()),
                "--cornerstone.key-prefix=" + keys.prefix()));
    arguments.addAll(List.of(more));
    return java(arguments);
  }

  private void awaitWhileAlive(Process process, Callable<Boolean> condition) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !process.isAlive() || condition.call());
    assertThat(process.isAlive()).as(this::log).isTrue();
  }

  private Process java(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(arguments);
    command.addAll(
        List.of(
            "--spring.main.web-application-type=none",
            "--spring.config.import=cornerstone:config/zoo/",
            "--spring.cloud.refresh.enabled=false",
            "--spring.cloud.inetutils.ignored-interfaces=.*",
            "--spring.devtools.livereload.enabled=false",
            "--logging.level.io.cornerstone.spring.ProcessApplication=info"));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private String log() {
    try {
      return Files.readString(folder.resolve("log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String classPathWithout(String libraries) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !new File(entry).getName().matches(".*(" + libraries + ").*"))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
