package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.history.client.WatchLog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** The history that a test declares is checked after the test. */
class CheckedHistoryIT {
  /** The tests of a user. */
  @WithCluster
  static class CacheCase {
    @Test
    void receivesWhatWasWritten(Client client, ClientHistory history) {
      receive("paid", client, history);
    }

    @Test
    void receivesAnotherValue(Client client, ClientHistory history) {
      receive("lost", client, history);
    }

    private static void receive(String value, Client client, ClientHistory history) {
      WatchLog cache = history.watcher("cache", KeyRange.single("order"), 1);
      long revision = client.kv().put("order", "paid").join().revision();
      cache.received(revision, Bytes.of("order"), Optional.of(Bytes.of(value)));
    }
  }

  /** The watcher can receive the change only after the test. */
  @WithCluster
  static class OutageCase {
    @Test
    void endsWithoutARunningMember(TestCluster cluster, Client client, ClientHistory history) {
      client.kv().withTimeout(TestCluster.PATIENCE).put("order", "paid").join();
      cluster.member(0).kill();
      client.watch().key("order").from(1).listen(event -> {});
    }
  }

  /** A history for all tests of a class would never be checked. */
  @WithCluster
  static class SharedCase {
    @BeforeAll
    static void prepare(ClientHistory history) {
      history.check();
    }

    @Test
    void isNotReached() {}
  }

  @Test
  void aViolationFailsTheTest() {
    assertThat(failures(CacheCase.class))
        .singleElement()
        .satisfies(failure -> {
          assertThat(failure)
              .isInstanceOf(AssertionError.class)
              .hasMessageStartingWith("cache received order = lost (revision ")
              .hasMessageContaining("but the recorded write is order = paid (revision ");
          assertThat(failure.getSuppressed()).hasSize(1); // The state of the members.
        });
  }

  @Test
  void allMembersRunBeforeTheCheck() {
    assertThat(failures(OutageCase.class)).isEmpty();
  }

  @Test
  void aHistoryBelongsToOneTest() {
    assertThat(failures(SharedCase.class))
        .singleElement()
        .satisfies(failure -> assertThat(failure).hasMessageContaining("declare it at the test"));
  }

  private static List<Throwable> failures(Class<?> tests) {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .build(),
            results);
    return results.getSummary().getFailures().stream().map(Failure::getException).toList();
  }
}
