package io.cornerstone.server.boot.firststart;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.port.Port;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.RestoreMark;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.membership.ForcedStartCheck;
import io.cornerstone.server.membership.PeerUrls;
import io.cornerstone.server.membership.ServedCheck;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.RevisionRaise;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.Introductions;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whether a member with an empty or newly restored directory may start, and as which
 * member. At all later starts, the data alone determines the cluster and the member. The forced
 * start of a new cluster is checked here too.
 */
public record FirstStart(
    ServerConfig config, ServerSeams seams, Port peerPort, EventLoops peerLoop, Scheduler scheduler)
    implements MemberStart.Origin {
  /** Peers that stay silent do not delay the start further, since they may not exist yet. */
  static final Duration ANSWER_TIME = Duration.ofSeconds(1);

  @Override
  public InitialCluster find() throws IOException {
    if (config.cluster().joinsExisting()) {
      final SerialExecutor timer = scheduler.serial("join-" + config.name());
      return new JoinPlan(
              config.name(), config.cluster().initialMembers(), seams.program(), peerLoop, timer)
          .find();
    }
    final InitialCluster initial = FoundingPlan.of(config, peerPort.urls());
    ServedCheck.checkFounder(initial, askPeers(initial));
    return initial;
  }

  @Override
  public long revision() {
    return config.cluster().hasRevisionFromClock()
        ? RevisionRaise.at(seams.clock().wallMillis())
        : 0;
  }

  @Override
  public boolean needsConfirmation() {
    return isStatic();
  }

  /** Another owner of the peer port is an instance, which manages the members by itself. */
  private boolean isStatic() {
    return seams.peerPort().isEmpty();
  }

  @Override
  public void mark(Engine engine) {
    RestoreMark.writeNone(engine);
  }

  @Override
  public void checkRestored(InitialCluster restored) throws IOException {
    if (!isStatic()) {
      return;
    }
    checkList(restored);
    ServedCheck.checkRestored(restored, askPeers(restored));
  }

  @Override
  public void checkForced(Wal.Metadata identity, List<Member> otherVoters) throws IOException {
    final long self = identity.memberId();
    ForcedStartCheck.check(identity.clusterId(), self, otherVoters, ask(otherVoters, self).byUrl());
  }

  /** A restore without the list makes each member a cluster of its own, all with the same id. */
  private void checkList(InitialCluster restored) throws IOException {
    final Map<String, List<URI>> wanted = new TreeMap<>(config.cluster().initialMembers());
    if (wanted.size() <= 1) {
      return;
    }
    final List<URI> own = FoundingPlan.peerUrls(config, peerPort.urls());
    final boolean hasSameMembers =
        wanted.size() == restored.members().size()
            && wanted.values().stream()
                .allMatch(
                    urls -> restored.members().stream().anyMatch(one -> JoinPlan.isAt(one, urls)));
    if (hasSameMembers && JoinPlan.isAt(restored.self(), own)) {
      return;
    }
    final Map<String, List<String>> found = new TreeMap<>();
    restored.members().forEach(member -> found.put(member.getName(), member.getPeerURLsList()));
    throw new IOException(
        ("the data directory was restored for member %s of %s, which differs from the"
                + " configuration: empty it, and restore again with --name=%s"
                + " --initial-advertise-peer-urls=%s --initial-cluster=%s")
            .formatted(
                restored.self().getName(),
                asFlag(found),
                config.name(),
                String.join(",", FoundingPlan.texts(own)),
                asFlag(wanted)));
  }

  private static String asFlag(Map<String, ? extends List<?>> members) {
    final List<String> entries = new ArrayList<>();
    members.forEach((name, urls) -> urls.forEach(url -> entries.add(name + "=" + url)));
    return String.join(",", entries);
  }

  private List<ClusterIntroduction> askPeers(InitialCluster initial) {
    return ask(initial.members(), initial.identity().memberId()).answers();
  }

  private Introductions ask(List<Member> members, long self) {
    final PeerUrls all = PeerUrls.of(members, self, List.of());
    final List<URI> urls = all.others().values().stream().flatMap(List::stream).toList();
    if (urls.isEmpty()) {
      return new Introductions(Map.of(), List.of());
    }
    // The port refuses all calls for now. Founders that start together would otherwise each wait
    // for the others' answers.
    peerPort.open();
    return Introductions.ask(peerLoop, urls, seams.program(), ANSWER_TIME);
  }
}
