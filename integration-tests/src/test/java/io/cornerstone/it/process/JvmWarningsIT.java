package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** Holds the manual's list of the JVM's warnings. */
class JvmWarningsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** The lines of the two warnings of libraries. Each names its caller in one of them. */
  private static final String OF_LIBRARIES =
      "WARNING: (A terminally deprecated method in sun.misc.Unsafe .*"
          + "|sun.misc.Unsafe::\\w+ has been called by com.google.protobuf.*"
          + "|Please consider reporting this to the maintainers of class com.google.protobuf.*"
          + "|sun.misc.Unsafe::\\w+ will be removed .*"
          + "|A restricted method in java.lang.System .*"
          + "|java.lang.System::\\w+ has been called by io.grpc.netty.shaded.*"
          + "|Use --enable-native-access=.*"
          + "|Restricted methods will be blocked .*)";

  private final ServerBinary launcher = Target.launcher("off");

  @Test
  void onlyLibrariesCauseWarningsInAnApplication() {
    CommandResult result =
        RunningCommand.run(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName()),
            Map.of(),
            "",
            TIMEOUT);
    assertThat(result.out()).as(result.err()).contains("held: true");
    assertThat(result.both().lines().filter(line -> line.contains("WARNING")))
        .allMatch(line -> line.matches(OF_LIBRARIES));
  }

  @Test
  void aMemberAndCtlPrintNoWarning() {
    try (ServerProcess member = ServerProcess.start(launcher)) {
      String line = "ctl --dial-timeout=30s --command-timeout=30s put a b --endpoints=";
      List<String> words = List.of((line + member.clientUrl()).split(" "));
      CommandResult put = RunningCommand.run(launcher.with(words), Map.of(), "", TIMEOUT);
      assertThat(put.both()).isEqualTo("OK\n");
      assertThat(member.stop()).isZero();
      assertThat(member.output().lines()).as("only log lines").allMatch(l -> l.startsWith("{"));
    }
  }

  @Test
  void theExecutableJarAllowsTheChangeOfFinalFields() throws IOException {
    String path = System.getProperty("cornerstone.root") + "/cli/target/cornerstone-server.jar";
    try (JarFile jar = new JarFile(path)) {
      assertThat(jar.getManifest().getMainAttributes().getValue("Enable-Final-Field-Mutation"))
          .isEqualTo("ALL-UNNAMED");
    }
  }

  /** Takes a lock on an embedded server, over a socket. */
  static final class Application {
    public static void main(String[] arguments) throws Exception {
      try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
        server.ready().join();
        try (Coordinator coordinator = Coordinator.connect(server.clientUrls().get(0).toString())) {
          coordinator.lock("a").run(TIMEOUT, hold -> System.out.println("held: " + hold.isHeld()));
        }
      }
    }
  }
}
