package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Instances and clients with an old and a new secret, on real ports. */
class SecretChangeIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final ClientConfig PATIENT =
      ClientConfig.DEFAULT.withCallTimeout(DEADLINE).withConnectTimeout(DEADLINE);
  private static final String OLD = "the old secret 0123456789";
  private static final String NEW = "the new secret 0123456789";

  private final List<Integer> ports = FreePorts.some(2);
  private final JoinConfig join =
      JoinConfig.of("127.0.0.1:" + ports.get(0), "127.0.0.1:" + ports.get(1)).withVoters(1);
  private final List<ClusterInstance> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(ClusterInstance::kill);
  }

  private ClusterInstance start(JoinConfig settings) {
    started.add(ClusterInstance.start(settings));
    return started.getLast();
  }

  @Test
  void instancesAndClientsInTheMiddleOfARotationWorkTogether() {
    start(join.withSecret(OLD).withAcceptedSecret(NEW));
    start(join.withAcceptedSecret(OLD).withSecret(NEW));
    String url = "";
    for (ClusterInstance instance : started) {
      Waits.get(instance.ready(), DEADLINE);
      try (Client client = instance.newClient(PATIENT)) {
        url =
            Waits.get(client.cluster().memberList(), DEADLINE).members().get(0).clientUrls().get(0);
      }
    }

    for (TlsFiles tls :
        List.of(
            TlsFiles.DEFAULT.withSharedSecret(OLD).withAcceptedSecret(NEW),
            TlsFiles.DEFAULT.withSharedSecret(NEW).withAcceptedSecret(OLD))) {
      try (Client client = Client.connect(PATIENT.withEndpoints(List.of(url)).withTls(tls))) {
        assertThat(Waits.get(client.kv().get("key"), DEADLINE).count()).isZero();
      }
    }
  }

  @Test
  void anAcceptedSecretAloneIsRefused() {
    assertThatThrownBy(() -> start(join.withAcceptedSecret(NEW)))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining("own secret");
    assertThatThrownBy(() -> join.withAcceptedSecret("short")).hasMessageContaining("16");
    assertThatThrownBy(() -> TlsFiles.DEFAULT.withAcceptedSecret(NEW))
        .hasMessageContaining("withSharedSecret");
    assertThat(join.withAcceptedSecret("\n").acceptedSecret()).isEmpty();
  }
}
