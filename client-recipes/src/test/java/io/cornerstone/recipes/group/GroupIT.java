package io.cornerstone.recipes.group;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@WithCluster
class GroupIT {
  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  /** Writes down what it is told. */
  private static final class Journal implements GroupListener {
    final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private void write(String what, GroupMember member) {
      lines.add(what + " " + member.value().utf8());
    }

    @Override
    public void onMembers(List<GroupMember> members) {
      lines.add("members " + members.stream().map(member -> member.value().utf8()).toList());
    }

    @Override
    public void onJoined(GroupMember member) {
      write("joined", member);
    }

    @Override
    public void onChanged(GroupMember member) {
      write("changed", member);
    }

    @Override
    public void onLeft(GroupMember member) {
      write("left", member);
    }

    void expect(String... expected) throws InterruptedException {
      for (String line : expected) {
        assertThat(lines.poll(30, SECONDS)).isEqualTo(line);
      }
    }
  }

  @Test
  void followersSeeMembersJoinChangeLeaveAndComeBack(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    Group group = new Group(client, "group");
    get(client.kv().put("group/settings", "not a member"));
    try (SessionKeeper sessions = SessionKeeper.start(tapped.client(), Duration.ofSeconds(60));
        Membership first = group.join(sessions, Bytes.of("one"))) {
      get(first.joined());
      Journal journal = new Journal();
      Registration following = group.follow(journal);
      journal.expect("joined one", "members [one]");

      Membership second = group.join(sessions, Bytes.of("two"));
      journal.expect("joined two", "members [one, two]");
      get(second.update(Bytes.of("two, busy")));
      journal.expect("changed two, busy", "members [one, two, busy]");
      second.close();
      journal.expect("left two, busy", "members [one]");

      // Changes that arrive together are reported as one.
      CompletableFuture<Void> rejoin = tapped.holdNext("commit");
      get(client.kv().delete(get(group.members()).get(0).key()));
      journal.expect("left one", "members []");
      rejoin.complete(null);
      journal.expect("joined one", "members [one]");

      CompletableFuture<Void> updated = first.update(Bytes.of("one, new"));
      get(client.leases().revoke(sessions.current().orElseThrow().leaseId()));
      get(updated);
      String last = "";
      while (!last.equals("joined one, new")) {
        last = journal.lines.poll(30, SECONDS);
        assertThat(last).isNotNull();
      }
      journal.expect("members [one, new]");
      following.close();
    }
    assertThat(get(group.members())).isEmpty();
  }

  @Test
  void endsAllWaitsForAMembershipThatIsClosedBeforeItBegan() {
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of("http://127.0.0.1:1"))
            .withCallTimeout(Duration.ofMillis(100));
    try (Client away = Client.connect(config);
        SessionKeeper sessions = SessionKeeper.start(away, Duration.ofSeconds(60))) {
      Membership membership = new Group(away, "group").join(sessions, Bytes.of("one"));
      CompletableFuture<Void> joined = membership.joined();
      CompletableFuture<Void> updated = membership.update(Bytes.of("two"));

      membership.closeAsync();

      for (CompletableFuture<Void> wait :
          List.of(joined, updated, membership.joined(), membership.update(Bytes.of("three")))) {
        assertThatThrownBy(() -> get(wait)).isNotInstanceOf(TimeoutException.class);
      }
    }
  }

  /** The server refuses the first size, and its gRPC layer the second. */
  @ParameterizedTest
  @ValueSource(ints = {1_700_000, 3_000_000})
  void aMemberComesBackAfterAnUpdateThatWasTooLarge(int size, Client client, TestCluster cluster)
      throws Exception {
    Group group = new Group(client, "large");
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(10));
        Membership member = group.join(sessions, Bytes.of("small"))) {
      get(member.joined());
      assertThatThrownBy(() -> get(member.update(Bytes.of(new byte[size]))))
          .hasCauseInstanceOf(EtcdException.class);

      get(client.leases().revoke(sessions.current().orElseThrow().leaseId()));
      cluster.await("the member", () -> !group.members().join().isEmpty());
      assertThat(get(group.members()))
          .extracting(GroupMember::value)
          .containsExactly(Bytes.of("small"));
    }
  }
}
