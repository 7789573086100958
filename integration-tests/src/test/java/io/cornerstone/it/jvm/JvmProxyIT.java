package io.cornerstone.it.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** With {@code -Dhttps.proxyHost}, a failure to connect names the proxy and the remedy. */
@Isolated
final class JvmProxyIT {
  private final Properties original = (Properties) System.getProperties().clone();
  private final PrintStream originalErr = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final FaultProxy proxy = FaultProxy.before("http://" + freeAddress());
  private final int port = URI.create(proxy.endpoint()).getPort();
  private final String hint =
      "through the proxy 127.0.0.1:%d; to connect directly, add the host to the system property http.nonProxyHosts"
          .formatted(port);

  private static String freeAddress() {
    return "127.0.0.1:" + FreePorts.one();
  }

  @BeforeEach
  void setProxy() {
    proxy.refuse();
    Map.of("https.proxyHost", "127.0.0.1", "https.proxyPort", "" + port, "http.nonProxyHosts", "")
        .forEach(System::setProperty);
    System.setErr(new PrintStream(log, true, UTF_8));
  }

  @AfterEach
  void restore() {
    System.setErr(originalErr);
    System.setProperties(original);
    proxy.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callOfAClient(boolean isProxySilent) {
    if (isProxySilent) {
      proxy.heal();
      proxy.hang();
    }
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(freeAddress()))
            .withCallTimeout(Duration.ofSeconds(2));
    try (Client client = Client.connect(config)) {
      assertThatThrownBy(client.kv().get("k")::join).hasMessageContaining(hint);
    }
  }

  @Test
  void instanceThatFormsNoCluster(@TempDir Path folder) throws Exception {
    // At first this is no warning yet. The simple logger has no API for its level.
    Logger logger = LoggerFactory.getLogger("io.cornerstone.server.instance.AutopilotLoop");
    Field level = logger.getClass().getDeclaredField("currentLogLevel");
    level.setAccessible(true);
    int before = level.getInt(logger);
    level.setInt(logger, LocationAwareLogger.INFO_INT);
    List<String> all = Stream.generate(JvmProxyIT::freeAddress).limit(3).toList();
    try (ClusterInstance instance = Instances.start(all, 0, folder)) {
      awaitLine("no answer from");
      instance.kill();
    } finally {
      level.setInt(logger, before);
    }
  }

  @Test
  void memberOfAStaticCluster(@TempDir Path folder) {
    List<URI> own = List.of(URI.create("http://" + freeAddress()));
    List<URI> other = List.of(URI.create("http://" + freeAddress()));
    ServerConfig config =
        ServerConfig.singleMember(folder)
            .withName("own")
            .withListeners(ListenerConfig.DEFAULT.withPeerUrls(own))
            .withCluster(
                ClusterConfig.DEFAULT.withInitialMembers(Map.of("own", own, "other", other)));
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      awaitLine("cannot reach a peer");
      server.kill();
    }
  }

  private void awaitLine(String text) {
    Eventually.holds(
        "a line with the proxy",
        TestCluster.PATIENCE,
        () -> log.toString(UTF_8).lines().anyMatch(one -> one.contains(text) && one.contains(hint)),
        () -> log.toString(UTF_8));
  }
}
