package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For how many seconds the JVM of a command keeps an address, and a failed lookup. */
@Timeout(120)
class NameCacheTimesIT {
  @TempDir private Path directory;

  /** Runs a command, and prints the times that the JDK itself uses when the command exits. */
  static final class Reporter {
    private Reporter() {}

    public static void main(String[] arguments) {
      Runnable report =
          () -> System.out.println("times: " + seconds("get") + " " + seconds("getNegative"));
      Runtime.getRuntime().addShutdownHook(new Thread(report));
      Main.main(arguments);
    }

    private static Object seconds(String method) {
      try {
        return Class.forName("sun.net.InetAddressCachePolicy").getMethod(method).invoke(null);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gateway --help    |                                   |                                     | 1 1
          grpc-proxy --help |                                   |                                     | 1 1
          --version         |                                   |                                     | 30 10
          gateway --help    | -Dsun.net.inetaddr.ttl=7          |                                     | 7 1
          gateway --help    | -Dsun.net.inetaddr.negative.ttl=7 |                                     | 1 7
          gateway --help    |                                   | networkaddress.cache.ttl=7          | 7 1
          gateway --help    |                                   | networkaddress.cache.negative.ttl=7 | 1 7
          """)
  void onlyTheGatewayAndTheProxyShortenTheTimesThatTheUserHasNotSet(
      String command, String flag, String securityProperty, String times)
      throws IOException, InterruptedException {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of("-XX:TieredStopAtLevel=1", "--add-exports=java.base/sun.net=ALL-UNNAMED"));
    if (flag != null) {
      line.add(flag);
    }
    if (securityProperty != null) {
      Path file = Files.writeString(directory.resolve("dns.security"), securityProperty);
      line.add("-Djava.security.properties=" + file);
    }
    line.addAll(List.of("-cp", System.getProperty("java.class.path"), Reporter.class.getName()));
    line.addAll(List.of(command.split(" ")));
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor()).isZero();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readAllLines(output)).contains("times: " + times);
  }
}
