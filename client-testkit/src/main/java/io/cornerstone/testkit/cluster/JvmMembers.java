package io.cornerstone.testkit.cluster;

import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.testkit.host.Cleanup;
import io.cornerstone.testkit.host.Directories;
import io.cornerstone.testkit.host.Fronts;
import io.cornerstone.testkit.host.JvmFlags;
import io.cornerstone.testkit.host.MemberAddress;
import io.cornerstone.testkit.seam.MemberFaults;
import io.cornerstone.testkit.seam.MemberFaults.World;
import io.cornerstone.testkit.seam.RunningTime;
import io.cornerstone.testkit.tap.Warnings;
import io.cornerstone.testkit.wire.Lanes;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The members of a cluster in this JVM. */
final class JvmMembers implements MemberGroup {
  /**
   * A strict cluster accepts no change of its members in the first five seconds. With the default
   * cost, a login takes 50 ms.
   */
  private static final ServerConfig DEFAULTS =
      ServerConfig.DEFAULT
          .withCluster(ClusterConfig.DEFAULT.withReconfigStrict(false))
          .withAccess(AccessConfig.DEFAULT.withBcryptCost(4));

  private final TestClusterConfig cluster;
  private final Path directory = Directories.create("cornerstone-cluster");
  private final World world;
  private final Fronts fronts;
  private final List<JvmMember> members = new ArrayList<>(); // All that were ever created.
  private int named; // Number of names used so far; a name is never reused.

  /** Creates the members without starting them. */
  JvmMembers(TestClusterConfig cluster, Lanes lanes) {
    this.cluster = cluster;
    this.world = new World(lanes);
    this.fronts = new Fronts(lanes);
    List<MemberAddress> addresses = new ArrayList<>();
    Map<String, List<URI>> founders = new LinkedHashMap<>();
    for (int i = 1; i <= cluster.members(); i++) {
      MemberAddress address = nextAddress();
      addresses.add(address);
      founders.put(address.name(), List.of(URI.create(address.peerUrl())));
    }
    try {
      addresses.forEach(address -> add(address, founders));
    } catch (RuntimeException e) {
      close(); // The settings of the test have failed.
      throw e;
    }
  }

  private MemberAddress nextAddress() {
    named++;
    MemberAddress address = MemberAddress.free("m" + named);
    OptionalInt port = cluster.clientPortOf(address.name());
    return cluster.linkFaults()
        ? fronts.beforeClientPort(address, port.orElse(0))
        : address.withClientPort(port.orElse(address.clientPort()));
  }

  private JvmMember add(MemberAddress address, Map<String, List<URI>> founders) {
    ServerConfig config =
        withBudget(cluster.server().apply(JvmFlags.apply(cluster.memberFlags(), DEFAULTS)));
    if (members.isEmpty()) {
      warnOfReplacedUrls(config.listeners());
    }
    List<URI> peerUrls = List.of(URI.create(address.peerUrl()));
    ServerConfig plain =
        config
            .withName(address.name())
            .withStorage(config.storage().withDataDir(directory.resolve(address.name())))
            .withListeners(
                config
                    .listeners()
                    .withClientUrls(List.of(URI.create(address.clientUrl())))
                    .withAdvertisedClientUrls(List.of(URI.create(address.clientFrontUrl())))
                    .withPeerUrls(peerUrls)
                    .withAdvertisedPeerUrls(peerUrls))
            .withCluster(
                config
                    .cluster()
                    .withInitialMembers(founders)
                    .withToken(directory.getFileName().toString()));
    JvmMember member =
        new JvmMember(cluster.tls() ? MemberTls.config(plain) : plain, new MemberFaults(world));
    members.add(member);
    MemberAddress.spellingsOf(member.endpoint()).forEach(RunningTime::shareWithClientsOf);
    RunningTime.shareWithClientsOf(member.ownEndpoint());
    return member;
  }

  private static void warnOfReplacedUrls(ListenerConfig wanted) {
    ListenerConfig usual = DEFAULTS.listeners();
    if (!wanted.clientUrls().equals(usual.clientUrls())
        || !wanted.advertisedClientUrls().equals(usual.advertisedClientUrls())) {
      Warnings.log(
          "the test cluster replaces the client URLs in its ServerConfig. For a fixed port, use"
              + " TestClusterConfig.withClientPort, or clientPort at @WithCluster",
          null);
    }
  }

  /** The members share the default budget of one. A member that joins later counts as one more. */
  private ServerConfig withBudget(ServerConfig config) {
    long each =
        MemoryBudget.ofHeap().totalBytes() / Math.max(cluster.members(), members.size() + 1);
    return config.limits().memoryBudgetBytes() != 0
        ? config
        : config.withLimits(
            config.limits().withMemoryBudgetBytes(Math.max(MemoryBudget.BYTES_MIN, each)));
  }

  World world() {
    return world;
  }

  @Override
  public List<JvmMember> members() {
    return List.copyOf(members);
  }

  @Override
  public TestMember create() {
    return add(nextAddress(), Map.of());
  }

  @Override
  public void close() {
    try {
      Cleanup.forAll(members, JvmMember::kill); // Faster than handing over the leadership.
    } finally {
      members.forEach(
          member -> MemberAddress.spellingsOf(member.endpoint()).forEach(RunningTime::forget));
      members.forEach(member -> RunningTime.forget(member.ownEndpoint()));
      fronts.close();
      Directories.delete(directory);
    }
  }
}
