package io.cornerstone.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A test may give the kit's clients the TLS settings of production. */
@Isolated
class UnusedTlsIT {
  private static final String WARNING = "(shared secret) has no effect";

  @Test
  void onlyAClientThatTheUserConnectsWarns() {
    TlsFiles tls = TlsFiles.DEFAULT.withSharedSecret("0123456789abcdef");
    TestClusterConfig config = TestClusterConfig.DEFAULT.withClient(client -> client.withTls(tls));
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try (TestCluster cluster = TestCluster.start(config);
        Client client = cluster.newClient()) {
      client.kv().put("key", "value").join();
      assertThat(log.toString(UTF_8)).doesNotContain(WARNING);
      Client.connect(client.config()).close();
      assertThat(log.toString(UTF_8)).containsOnlyOnce(WARNING);
    } finally {
      System.setErr(before);
    }
  }
}
