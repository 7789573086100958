package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One process of the executable jar, and what it has logged. */
final class Instance {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  final Process process;
  private final Path log;

  /** A line of the log, with the first group of the pattern that found it. */
  record Event(Instance instance, Instant time, String detail) {}

  /** With a database in its own memory. */
  Instance(String name, List<String> endpoints) throws IOException {
    this(name, endpoints, "jdbc:h2:mem:shop");
  }

  Instance(String name, List<String> endpoints, String database) throws IOException {
    this(name, endpoints, database, List.of());
  }

  Instance(String name, List<String> endpoints, String database, List<String> jvmOptions)
      throws IOException {
    log = Path.of("target", name + ".log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-jar",
            "target/shop.jar",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.datasource.url=" + database,
            "--spring.datasource.username=sa",
            "--cornerstone.endpoints=" + String.join(",", endpoints),
            "--cornerstone.discovery.drain-delay=3s", // For callers on a busy machine.
            "--stock.interval=10ms", // A leader is almost always at work.
            "--logging.level.net.javacrumbs.shedlock.core=debug",
            "--logging.pattern.console=%d{yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z',UTC} %m${log-suffix:}%n"));
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** The lines whose message begins with a pattern, which has one group. */
  List<Event> events(String pattern) {
    try {
      return Pattern.compile("(?m)^(\\d\\S+Z) " + pattern + ".*\\R")
          .matcher(Files.readString(log))
          .results()
          .map(this::event)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Event event(MatchResult line) {
    return new Event(this, Instant.parse(line.group(1)), line.group(2));
  }

  /** The body of the answer; empty if the request fails. */
  Optional<String> ask(String method, String path) throws InterruptedException {
    List<Event> started = events("Tomcat started on port (\\d+)");
    if (started.isEmpty()) {
      return Optional.empty();
    }
    return ask("127.0.0.1:" + started.getFirst().detail(), method, path);
  }

  /** As {@link #ask(String, String)}, at an address that discovery has given. */
  static Optional<String> ask(String address, String method, String path)
      throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(30))
            .build();
    try {
      HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      return Optional.of(response.body()).filter(_ -> response.statusCode() == 200);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return log.toString();
  }
}
