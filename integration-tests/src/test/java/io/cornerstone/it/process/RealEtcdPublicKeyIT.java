package io.cornerstone.it.process;

import static io.cornerstone.it.process.KilledHolder.LOCK;
import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** etcd signs a token for itself to revoke an expired lease, which needs the private key. */
@Timeout(180)
class RealEtcdPublicKeyIT {
  /** The revision starts at 1, and the set-up makes six changes. etcd 3.4 has no call for it. */
  private static final long AUTH_REVISION = 7;

  @Test
  void theLockOfAKilledHolderStaysUntilEtcdHasThePrivateKey(@TempDir Path keys) throws Exception {
    assumeTrue(RealEtcd.isAvailable(), "skipped, the PATH has no etcd");
    Issuer issuer = new Issuer();
    String token = issuer.token(KilledHolder.USER, AUTH_REVISION, Duration.ofHours(1));
    String verifying =
        "--auth-token=jwt,sign-method=%s,pub-key=%s"
            .formatted(Issuer.METHOD, issuer.writePublicKey(keys.resolve("public.pem")));
    try (ServerProcess etcd =
        ServerProcess.start(ServerBinary.of(RealEtcd.find().orElseThrow()), verifying)) {
      String endpoint = etcd.clientUrl().toString();
      try (Client anonymous = Client.connect(KilledHolder.config(endpoint))) {
        KilledHolder.enableAccessControl(anonymous);
      }
      ClientConfig config = KilledHolder.config(endpoint).withToken(token);
      LeaseId lease = KilledHolder.leaveLock(endpoint, token);

      try (Coordinator waiter = Coordinator.connect(config)) {
        Leases leases = waiter.client().leases();
        Polling.await(PATIENCE, "the expiry", () -> !leases.timeToLive(lease).join().exists());
        Polling.await(
            PATIENCE,
            "the failed revocation",
            () -> etcd.output().contains("failed to assign token for lease revoking"));
        assertThatThrownBy(() -> waiter.lock(LOCK).run(Duration.ofSeconds(1), hold -> {}))
            .isInstanceOf(TimeoutException.class)
            .hasMessageContaining(lease.hex())
            .hasMessageContaining("has expired, but the cluster has not deleted its key");
        assertThat(leases.timeToLive(lease, true).join().keys()).hasSize(1);
      }

      etcd.kill();
      etcd.restartWith(
          verifying + ",priv-key=" + issuer.writePrivateKey(keys.resolve("private.pem")));

      try (Coordinator waiter = Coordinator.connect(config)) {
        waiter.lock(LOCK).run(PATIENCE, hold -> {});
        assertThat(waiter.client().leases().timeToLive(lease).join().exists()).isFalse();
      }
    }
  }
}
