package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The program as it runs under Docker Compose: without a locale, and at a host name with an
 * underscore. A shell creates the words outside ASCII, since this JVM may be unable to pass them.
 */
@Timeout(180)
@EnabledOnOs(OS.LINUX)
class ContainerLikeIT {
  @TempDir private Path directory;

  @Test
  void namesPasswordsPathsAndDigitsSurvive() throws Exception {
    Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost etcd_1\n");
    TestAuthority authority = new TestAuthority();
    TestAuthority.write(
        directory.resolve("s.crt"),
        directory.resolve("s.key"),
        authority.issue("s", "etcd_1", "127.0.0.1"));
    Path ca = Files.writeString(directory.resolve("ca.pem"), Pem.text(authority.certificate()));
    int port = FreePorts.one();
    Process server =
        start(
            "server",
            """
            program --name größe --log-level error --bcrypt-cost 4 --cert-file s.crt --key-file s.key \\
              --listen-client-urls https://127.0.0.1:%1$s --advertise-client-urls https://etcd_1:%1$s \\
              --listen-peer-urls http://127.0.0.1:%2$s --initial-advertise-peer-urls http://etcd_1:%2$s
            """
                .formatted(port, FreePorts.one()));
    try {
      enableAccessControl(port, ca);
      assertThat(
              output(
                  """
                  cp ca.pem clé.pem
                  export ETCDCTL_ENDPOINTS=etcd_1:%s ETCDCTL_CACERT=clé.pem ETCDCTL_USER=root
                  export ETCDCTL_PASSWORD=pässword ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
                  ls -d größe.etcd | cat
                  (program ctl lease grant 100)
                  program ctl lock tür -- sh -c 'printf "%%s|" "${ETCD_LOCK_KEY%%/*}" "$@"' sh größe '\\n$(x)' ''
                  """
                      .formatted(port)))
          .startsWith("größe.etcd\nlease ")
          .endsWith(" granted with TTL(100s)\ntür|größe|\\n$(x)||");
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  private static void enableAccessControl(int port, Path ca) {
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of("127.0.0.1:" + port))
            .withTls(TlsFiles.DEFAULT.withTrustedCa(ca))
            .withCallTimeout(Duration.ofSeconds(90));
    try (Client client = Client.connect(config)) {
      client.kv().get("ready").join();
      assertThat(client.cluster().memberList().join().members().get(0).name()).isEqualTo("größe");
      client.auth().userAdd("root", "pässword").join();
      client.auth().userGrantRole("root", "root").join();
      client.auth().enable().join();
    }
  }

  private String output(String script) throws Exception {
    Process process = start("ctl", script);
    try {
      process.waitFor();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return Files.readString(directory.resolve("ctl.out"));
  }

  /** In the script, {@code program} replaces the shell by a JVM that prefers Arabic digits. */
  private Process start(String name, String script) throws IOException {
    String program =
        """
        program() {
          exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.net.hosts.file=hosts \\
            -Dkeystore.pkcs12.keyPbeIterationCount=1 \\
            -Duser.language=ar -Duser.country=EG io.cornerstone.cli.server.Main "$@"
        }
        """;
    Files.writeString(directory.resolve(name + ".sh"), program + script);
    ProcessBuilder builder =
        new ProcessBuilder("sh", name + ".sh")
            .directory(directory.toFile())
            .redirectOutput(directory.resolve(name + ".out").toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    Map<String, String> variables = builder.environment();
    variables.put("LC_ALL", "C");
    variables.put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
    variables.put(
        "CLASSPATH",
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
    return builder.start();
  }
}
