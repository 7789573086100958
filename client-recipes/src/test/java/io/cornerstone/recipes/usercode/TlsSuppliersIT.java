package io.cornerstone.recipes.usercode;

import static io.cornerstone.recipes.usercode.Trial.PATIENCE;

import io.cornerstone.client.Client;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The rows of {@link UserCodeIT} that need TLS. These suppliers are forbidden to block. */
class TlsSuppliersIT {
  private final TestCluster cluster =
      TestCluster.start(
          TestClusterConfig.DEFAULT
              .withBackend(new Backend.InJvm())
              .withTls()
              .withServer(server ->
                  server.withClientTls(
                      server.clientTls().withTrustedCa(TestCertificates.trustedCa())))
              .withClient(client -> client.withTls(TestCertificates.client("anna"))));

  private final Client shared = cluster.newClient();

  @AfterEach
  void stop() {
    shared.close();
    cluster.close();
  }

  @TestFactory
  Stream<DynamicTest> cannotBreakTheClient() {
    return Stream.of(
            new Place("trust manager", TlsSuppliersIT::trustManager),
            new Place("key manager", TlsSuppliersIT::keyManager))
        .flatMap(place ->
            Stream.of(Conduct.values())
                .filter(Conduct::isThrowing)
                .map(conduct -> UserCodeIT.cell(shared, place, conduct)));
  }

  private static void trustManager(Trial trial) throws Exception {
    TlsFiles files = trial.client.config().tls();
    var manager = TlsManagers.trustFile(files.trustedCa().orElseThrow());
    checkConnects(files.withTrustManager(() -> trial.pass(manager)), trial);
  }

  private static void keyManager(Trial trial) throws Exception {
    TlsFiles files = trial.client.config().tls();
    var manager = TlsManagers.key(files.certificate().orElseThrow(), files.key().orElseThrow());
    checkConnects(files.withKeyManager(() -> trial.pass(manager)), trial);
  }

  private static void checkConnects(TlsFiles tls, Trial trial) throws Exception {
    Client client =
        trial.own(Client.connect(trial.client.config().withCallTimeout(PATIENCE).withTls(tls)));
    var read = client.kv().get(trial.key);
    trial.checkOthers();
    Trial.await(read);
  }
}
