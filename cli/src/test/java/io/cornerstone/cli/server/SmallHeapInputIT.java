package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ConfigFile;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.Schedule;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives huge files and texts to the client and the server, in a JVM with a small heap. */
final class SmallHeapInputIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          aliases   | 2 | aliases repeat more than 1,000,000 characters at line 2
          files     | 5 | is larger than 1 MiB
          durations | 2 | more than 100 characters
          number    | 1 | more than 100 characters
          cron      | 2 | more than 10,000 characters
          """)
  void refusesQuicklyAndBriefly(String input, int refusals, String cause) throws Exception {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapInputIT.class.getName(),
                input,
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readAllLines(output)).hasSize(refusals).allMatch(line -> line.contains(cause));
  }

  public static void main(String[] arguments) throws Exception {
    Path file = Path.of(arguments[1], "input.yaml");
    switch (arguments[0]) {
      case "aliases" -> {
        Files.writeString(
            file,
            "name: &a " + "x".repeat(100_000) + "\ncipher-suites: [" + "*a,".repeat(9_000) + "]");
        print(() -> ClientConfig.fromFile(file));
        print(() -> readAsServer(file));
      }
      case "files" -> {
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
          sparse.setLength(200_000_000);
        }
        print(() -> ClientConfig.fromFile(file));
        print(() -> ClientConfig.DEFAULT.withPasswordFile("anna", file));
        print(() -> ClientConfig.fromProperties(Map.of("secret-file", file.toString())));
        Path endless = Files.exists(Path.of("/dev/zero")) ? Path.of("/dev/zero") : file;
        print(() -> ClientConfig.fromFile(endless));
        print(() -> readAsServer(endless));
      }
      case "durations" -> {
        print(
            () -> ClientConfig.fromProperties(Map.of("call-timeout", "1".repeat(3_000_000) + "s")));
        print(() ->
            ClientConfig.fromProperties(Map.of("call-timeout", "PT" + "0".repeat(100) + "1S")));
      }
      case "number" -> {
        Files.writeString(file, "grpc-keepalive-timeout: 1." + "0".repeat(1_000_000));
        print(() -> readAsServer(file));
      }
      default -> {
        String days = "1,".repeat(3_000_000) + "1";
        print(() -> Schedule.cron("0 0 " + days + " * *", ZoneOffset.UTC));
        print(() -> Schedule.quartz("0 0 0 " + days + " * ?", ZoneOffset.UTC));
      }
    }
  }

  private static Object readAsServer(Path file) {
    return ConfigFile.read(ServerFlags.table(), file.toString());
  }

  private static void print(Callable<?> read) {
    try {
      read.call();
      System.out.println("accepted");
    } catch (Exception e) {
      String message = String.valueOf(e.getMessage());
      System.out.println(message.length() < 500 ? message : "a message that is too long");
    }
  }
}
