package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members of one cluster in this JVM, on real ports and files. */
class ThreeMembersIT {
  @TempDir private Path temp;

  @Test
  @Tag("smoke")
  void everyMemberTakesWritesAndReads() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      for (int i = 0; i < 3; i++) {
        cluster.client(i).put("from-" + i, "v" + i);
        assertThat(cluster.client(i).getHere("from-" + i)).contains("v" + i);
        for (int j = 0; j < 3; j++) {
          assertThat(cluster.client(j).get("from-" + i)).contains("v" + i);
        }
      }
      final long clusterId = cluster.member(0).clusterId();
      assertThat(List.of(cluster.member(1).clusterId(), cluster.member(2).clusterId()))
          .containsOnly(clusterId);
    }
  }

  @Test
  void membersTalkOverSocketFiles() {
    try (Cluster cluster = Cluster.startOnSocketFiles(temp, 3)) {
      final int first = cluster.awaitLeader();
      cluster.client(first).put("before", "1");
      cluster.kill(first); // Leaves its socket file behind.
      final int second = cluster.awaitLeader();
      cluster.client(second).put("after", "2");
      cluster.launch(first);
      cluster.awaitReady(first);
      assertThat(cluster.client(first).get("after")).contains("2");
    }
    assertThat(temp.toFile().list()).noneMatch(name -> name.endsWith(".sock"));
  }

  @Test
  @Tag("smoke")
  void writesGoOnWithoutTheLeaderAndItComesBack() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      final int first = cluster.awaitLeader();
      cluster.client(first).put("before", "1");
      cluster.kill(first);
      final int second = cluster.awaitLeader();
      assertThat(second).isNotEqualTo(first);
      for (int i = 0; i < 3; i++) {
        if (i != first) {
          assertThat(cluster.client(i).get("before")).contains("1");
          cluster.client(i).put("after-" + i, "2");
        }
      }
      cluster.launch(first);
      cluster.awaitReady(first);
      assertThat(cluster.client(first).get("before")).contains("1");
      assertThat(cluster.client(first).get("after-" + second)).contains("2");
      cluster.client(first).put("again", "3");
      assertThat(cluster.client(second).get("again")).contains("3");
    }
  }

  @Test
  void aMemberFarBehindCatchesUpBySnapshot() throws InterruptedException {
    try (Cluster cluster =
        Cluster.start(
            temp,
            3,
            config ->
                config.withStorage(
                    config.storage().withSnapshotCount(100).withSnapshotCatchUpEntries(10)))) {
      final int leader = cluster.awaitLeader();
      final int behind = (leader + 1) % 3;
      cluster.client(behind).put("k-first", "1");
      cluster.kill(behind);
      for (int i = 0; i < 300; i++) {
        cluster.client(leader).put("k-" + i, "v" + i);
      }
      cluster.launch(behind);
      cluster.awaitReady(behind);
      final BlockingQueue<WatchResponse> watched = cluster.client(behind).watch("k-", 2);
      assertThat(cluster.client(behind).get("k-299")).contains("v299");
      assertThat(cluster.client(behind).countHere("k-")).isEqualTo(301);
      final List<Long> revisions = new ArrayList<>();
      while (revisions.size() < 301) {
        final WatchResponse response = watched.poll(10, TimeUnit.SECONDS);
        assertThat(response).isNotNull();
        for (Event event : response.getEventsList()) {
          revisions.add(event.getKv().getModRevision());
        }
      }
      assertThat(revisions).isSorted().doesNotHaveDuplicates();

      // What came by snapshot survives a crash right after, and the member can even lead.
      cluster.kill(behind);
      cluster.launch(behind);
      cluster.awaitReady(behind);
      assertThat(cluster.client(behind).get("k-first")).contains("1");
      assertThat(cluster.client(behind).countHere("k-")).isEqualTo(301);
    }
  }

  @Test
  @Tag("long")
  void nothingIsAcknowledgedWithoutAQuorum() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      final int leader = cluster.awaitLeader();
      final int other = (leader + 1) % 3;
      cluster.client(leader).put("a", "1");
      cluster.kill((leader + 2) % 3);
      cluster.client(other).put("a", "2");
      cluster.kill(other);
      assertThat(
              org.assertj.core.api.Assertions.catchThrowable(
                  () -> cluster.client(leader).put("a", "3")))
          .hasMessageContaining("etcdserver: request timed out");
      cluster.launch(other);
      cluster.awaitLeader();
      assertThat(cluster.client(other).get("a").orElseThrow()).isIn("2", "3");
    }
  }

  @Test
  void leasesAreKeptThroughAFollowerAndOutliveTheLeader() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      final int leader = cluster.awaitLeader();
      final int follower = (leader + 1) % 3;
      final long kept = cluster.client(follower).grant(600).getID();
      cluster.client(follower).put("kept", "1", kept);
      assertThat(cluster.client(follower).keepAlive(kept).getTTL()).isEqualTo(600);
      assertThat(cluster.client(follower).timeToLive(kept).getGrantedTTL()).isEqualTo(600);
      cluster.kill(leader);
      cluster.awaitLeader();
      assertThat(cluster.client(follower).keepAlive(kept).getTTL()).isEqualTo(600);
      assertThat(cluster.client(follower).get("kept")).contains("1");
    }
  }

  @Test
  @Tag("long")
  void theNextLeaderExpiresALease() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      final int leader = cluster.awaitLeader();
      final ClientStub follower = cluster.client((leader + 1) % 3);
      follower.put("kept", "1", follower.grant(600).getID());
      follower.put("dying", "1", follower.grant(5).getID());

      cluster.kill(leader);
      cluster.awaitLeader();

      Waits.until("expiry", () -> follower.get("dying").isEmpty());
      assertThat(follower.get("kept")).contains("1");
    }
  }

  @Test
  @Tag("smoke")
  void allMembersComeBackAfterAPowerFailure() {
    try (Cluster cluster = Cluster.start(temp, 3, config -> config)) {
      for (int i = 0; i < 100; i++) {
        cluster.client(i % 3).put("k-" + i, "v" + i);
      }
      for (int i = 0; i < 3; i++) {
        cluster.kill(i);
      }
      for (int i = 0; i < 3; i++) {
        cluster.launch(i);
      }
      cluster.awaitReady(0);
      for (int i = 0; i < 100; i++) {
        assertThat(cluster.client(0).get("k-" + i)).contains("v" + i);
      }
    }
  }
}
