package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.client.view.StaleReadException;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program with the deprecated forms of docs/operations/upgrading-older.md works against a server.
 */
@SuppressWarnings("deprecation")
@WithCluster(isolation = Isolation.CLUSTER)
@Timeout(60)
class DeprecatedFormsIT {
  @Test
  void transactionWritesIntoANamespace(Client client) {
    Keyspace tenant = Namespace.on(Keyspace.of(client), Bytes.of("tenant/"));
    Stm.on(tenant)
        .run(
            tx -> {
              tx.put(StmKey.of("a", Codec.UTF8), "b");
              return CompletableFuture.completedFuture(true);
            })
        .join();

    assertThat(client.kv().get("tenant/a").join().kvs()).hasSize(1);
  }

  @Test
  void resultOfACompactionHasAHeader(Client client) {
    long revision = client.kv().put("a", "b").join().revision();

    assertThat(client.kv().compact(revision).join().header().revision())
        .isGreaterThanOrEqualTo(revision);
  }

  @Test
  void staleReadHasBothRevisions(Client client) {
    long revision = client.kv().put("a", "b").join().revision();
    RevisionGuard guard = RevisionGuard.ordered(client).withPatience(1, Duration.ZERO);
    guard.sawRevision(revision + 1000);

    assertThatThrownBy(() -> guard.kv().get(Bytes.of("a"), GetOptions.DEFAULT).join())
        .cause()
        .isInstanceOfSatisfying(
            StaleReadException.class,
            stale -> {
              assertThat(stale.seenRevision()).isEqualTo(revision + 1000);
              assertThat(stale.answeredRevision()).isBetween(revision, revision + 999);
            });
  }

  @Test
  void uniqueSuffixIsNeverAReturnedOne(Client client) {
    try (Session session = Session.open(client, Duration.ofSeconds(30)).join()) {
      String returned = session.takeSuffix();
      session.returnSuffix(returned);

      assertThat(List.of(returned, session.uniqueSuffix(), session.uniqueSuffix()))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void restoreTakesItsOptions(Client client, @TempDir Path directory) {
    client.kv().put("saved", "yes").join();
    Path file = client.maintenance().snapshot(directory.resolve("backup.db")).join().file();
    ServerConfig config =
        ServerConfig.builder()
            .dataDir(directory.resolve("restored"))
            .initialAdvertisePeerUrls(List.of(URI.create("http://127.0.0.1:2380")))
            .build();

    SnapshotRestore.run(file, config, SnapshotRestore.Options.DEFAULT.withBumpRevisions(5000));

    try (EmbeddedServer server = EmbeddedServer.start(config);
        Client restored = Client.connect(server.clientUrls().get(0).toString())) {
      server.ready().join();
      assertThat(restored.kv().get("saved").join().kvs()).hasSize(1);
      assertThat(restored.kv().get("saved").join().revision()).isGreaterThan(5000);
      assertThat(server.clientHttpUrls()).isEqualTo(server.httpUrls());
    }
  }
}
