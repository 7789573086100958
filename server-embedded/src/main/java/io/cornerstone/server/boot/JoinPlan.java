package io.cornerstone.server.boot;

import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.protocol.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.EventLoops;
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
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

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
    SerialExecutor timer)
    implements MemberStart.Origin {
  private static final ServerLog log = ServerLog.of(JoinPlan.class);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The first answers may be out of date: a member may not have applied the addition yet. */
  private static final int ROUNDS_MAX = 10;

  JoinPlan {
    members = new TreeMap<>(members);
  }

  @Override
  public InitialCluster find() throws IOException {
    IOException last = new IOException("there is no other initial member");
    for (int round = 0; round < ROUNDS_MAX; round++) {
      for (URI peer : others()) {
        try {
          return initial(ClusterIntroduction.ask(loops, peer, program, ANSWER_TIMEOUT));
        } catch (StartedBeforeException e) {
          throw e;
        } catch (IOException e) {
          log.info("cannot join yet: name={} peer={} reason={}", name, peer, e.getMessage());
          last = e;
        }
      }
      pause();
    }
    throw new IOException("cannot join the cluster: " + last.getMessage(), last);
  }

  /** The member has lost its data, and with it votes and acknowledgements that it once gave. */
  private static final class StartedBeforeException extends IOException {
    private static final long serialVersionUID = 1;

    StartedBeforeException(Member self) {
      super(
          "cannot join the cluster: member "
              + Long.toHexString(self.getID())
              + " was started before, and its data is gone: remove the member and add it again");
    }
  }

  private List<URI> others() {
    final List<URI> urls = new ArrayList<>();
    members.forEach(
        (other, peerUrls) -> {
          if (!other.equals(name)) {
            urls.addAll(peerUrls);
          }
        });
    return urls;
  }

  private void pause() {
    final CompletableFuture<Void> over = new CompletableFuture<>();
    timer.schedule(PAUSE, () -> over.complete(null));
    over.join();
  }

  private InitialCluster initial(ClusterIntroduction cluster) throws IOException {
    if (cluster.members().size() != members.size()) {
      throw new IOException(
          "%d initial members are configured, but the cluster has %d members"
              .formatted(members.size(), cluster.members().size()));
    }
    Member self = null;
    for (Map.Entry<String, List<URI>> wanted : members.entrySet()) {
      final Member found = find(cluster, wanted.getKey(), wanted.getValue());
      if (wanted.getKey().equals(name)) {
        self = found;
      }
    }
    if (self == null) {
      throw new IOException("the initial members do not include this member");
    }
    if (self.getClientURLsCount() > 0) {
      throw new StartedBeforeException(self);
    }
    return new InitialCluster(
        new Wal.Metadata(cluster.clusterId(), self.getID()), cluster.founders());
  }

  private static Member find(ClusterIntroduction cluster, String name, List<URI> urls)
      throws IOException {
    final SortedSet<String> wanted = addresses(urls.stream().map(URI::toString).toList());
    for (Member member : cluster.members()) {
      if (addresses(member.getPeerURLsList()).equals(wanted)) {
        return member;
      }
    }
    throw new IOException(
        "the cluster has no member with the peer URLs of " + name + ", which are " + urls);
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
