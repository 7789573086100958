package io.cornerstone.server.boot.firststart;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.membership.ServedCheck;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.Introductions;
import io.cornerstone.server.peer.SocketFiles;
import io.cornerstone.server.version.Program;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Joins a running cluster, to which this member must already have been added. Requests the list of
 * members from the other members and finds its own id by its peer URLs. The new data directory
 * contains the initial members of the cluster; the leader sends everything since.
 *
 * @param members configured members, name to peer URLs, including this one
 */
record JoinPlan(
    String name,
    Map<String, List<URI>> members,
    Program program,
    EventLoops loops,
    SerialExecutor timer) {
  private static final ServerLog log = ServerLog.of(JoinPlan.class);

  /** The time for answers after the first round, in case the network is slow. */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The first answers may be out of date: a member may not have applied the addition yet. */
  private static final int ROUNDS_MAX = 10;

  JoinPlan {
    members = new TreeMap<>(members);
  }

  InitialCluster find() throws IOException {
    List<String> reasons = List.of("there is no other initial member");
    // What a peer has said of an id still holds if that peer is silent in a later round.
    final List<ClusterIntroduction> answers = new ArrayList<>();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      final Duration time = round == 0 ? FirstStart.ANSWER_TIME : ANSWER_TIMEOUT;
      final Introductions asked = Introductions.ask(loops, others(), program, time);
      final List<String> problems = new ArrayList<>(asked.failures());
      asked.answers().stream().filter(one -> !answers.contains(one)).forEachOrdered(answers::add);
      final Optional<InitialCluster> found = choose(answers, problems::add);
      if (found.isPresent()) {
        return found.get();
      }
      if (!problems.isEmpty()) {
        reasons = problems.stream().distinct().toList();
        log.info("cannot join yet: name={} reason={}", name, String.join("; ", reasons));
      }
      pause();
    }
    throw new IOException("cannot join the cluster: " + String.join("; ", reasons));
  }

  /**
   * Looks for an id of this member that no peer has seen serve. A peer that lags may still list the
   * member that this one replaces, or may not know that an id has served.
   *
   * @throws IOException if the answers only have ids that have served
   */
  Optional<InitialCluster> choose(List<ClusterIntroduction> answers, Consumer<String> problems)
      throws IOException {
    IOException served = null;
    for (ClusterIntroduction cluster : answers) {
      try {
        final Member self = find(cluster, name, members.getOrDefault(name, List.of()));
        if (ServedCheck.isRemovedFounder(cluster, self.getID(), answers)) {
          problems.accept("member %x was removed from its cluster".formatted(self.getID()));
        } else if (ServedCheck.hasServed(cluster.clusterId(), self.getID(), answers)) {
          served = ServedCheck.served(cluster.clusterId(), name, self);
        } else {
          checkMembers(cluster);
          final Wal.Metadata identity = new Wal.Metadata(cluster.clusterId(), self.getID());
          return Optional.of(new InitialCluster(identity, cluster.founders()));
        }
      } catch (IOException e) {
        problems.accept(String.valueOf(e.getMessage()));
      }
    }
    if (served != null) {
      throw served;
    }
    return Optional.empty();
  }

  private List<URI> others() {
    final List<URI> urls = new ArrayList<>();
    members.forEach((other, peerUrls) -> {
      if (!other.equals(name)) {
        urls.addAll(peerUrls);
      }
    });
    return urls;
  }

  private void pause() {
    final CompletableFuture<Void> over = new CompletableFuture<>();
    timer.schedule(PAUSE, () -> over.complete(null));
    Waiting.join(over);
  }

  private void checkMembers(ClusterIntroduction cluster) throws IOException {
    if (cluster.members().size() != members.size()) {
      throw new IOException(
          "%d initial members are configured, but the cluster has %d members"
              .formatted(members.size(), cluster.members().size()));
    }
    for (Map.Entry<String, List<URI>> wanted : members.entrySet()) {
      var _ = find(cluster, wanted.getKey(), wanted.getValue());
    }
  }

  private static Member find(ClusterIntroduction cluster, String name, List<URI> urls)
      throws IOException {
    for (Member member : cluster.members()) {
      if (isAt(member, urls)) {
        return member;
      }
    }
    throw new IOException(
        "the cluster has no member with the peer URLs of " + name + ", which are " + urls);
  }

  /** Whether these are the peer URLs of the member. */
  static boolean isAt(Member member, List<URI> urls) {
    final List<String> wanted = FoundingPlan.texts(urls);
    return wanted.equals(member.getPeerURLsList())
        || addresses(wanted).equals(addresses(member.getPeerURLsList()));
  }

  /** Resolves host names, so that a name and its address are equal. */
  private static SortedSet<String> addresses(Collection<String> urls) {
    final SortedSet<String> addresses = new TreeSet<>();
    for (String text : urls) {
      addresses.add(resolved(text));
    }
    return addresses;
  }

  private static String resolved(String text) {
    try {
      final URI url = URI.create(text);
      if (SocketFiles.isSocketFile(url)) {
        return text;
      }
      return url.getScheme()
          + "://"
          + InetAddress.getByName(Endpoints.requireHost(url)).getHostAddress()
          + ":"
          + Endpoints.port(url);
    } catch (IllegalArgumentException | UnknownHostException e) {
      return text;
    }
  }
}
