package io.cornerstone.testkit.cluster.process;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.MemberAddRequest;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.host.Cleanup;
import io.cornerstone.testkit.host.MemberAddress;
import io.cornerstone.testkit.host.StandaloneJar;
import io.cornerstone.testkit.tap.ClientTap;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A cluster whose members run as separate processes. Not thread-safe. {@link #close} kills the
 * processes and deletes their directories.
 */
public final class ProcessCluster implements AutoCloseable {
  private static final long ADD_DEADLINE_SECONDS = 10;
  private static final Duration ADD_PATIENCE = Duration.ofSeconds(15);

  private final ServerBinary binary;
  private final List<String> flags;
  private final UnaryOperator<MemberAddress> fronts;
  private final List<MemberAddress> addresses;
  private final List<ServerProcess> members;
  private final Queue<String> endpointsEver = new ConcurrentLinkedQueue<>();
  private int named; // Number of names used so far; a name is never reused.

  public ProcessCluster(
      ServerBinary binary, int size, List<String> flags, UnaryOperator<MemberAddress> fronts) {
    StandaloneJar.requireAlone();
    ClientTap.install();
    this.binary = binary;
    this.flags = flags;
    this.fronts = fronts;
    this.addresses = new ArrayList<>();
    for (int i = 1; i <= size; i++) {
      addresses.add(nextAddress());
    }
    this.members = new ArrayList<>();
    addresses.forEach(address -> members.add(prepare(address, List.of())));
  }

  /**
   * Starts a cluster and waits until all members serve clients.
   *
   * @param size number of members, which are named {@code m1}, {@code m2} and so on
   * @param flags additional flags for all members; they override those for ports, directory and
   *     cluster
   * @throws IllegalStateException if a member does not serve clients within {@link
   *     ServerProcess#PATIENCE}
   */
  public static ProcessCluster start(ServerBinary binary, int size, String... flags) {
    return start(binary, size, List.of(flags), UnaryOperator.identity());
  }

  /**
   * Like {@link #start(ServerBinary, int, String...)}, with proxies.
   *
   * @param fronts puts proxies in front of the ports of a member
   */
  public static ProcessCluster start(
      ServerBinary binary, int size, List<String> flags, UnaryOperator<MemberAddress> fronts) {
    for (int tries = 1; ; tries++) {
      ProcessCluster cluster = new ProcessCluster(binary, size, flags, fronts);
      try {
        cluster.startAll();
        return cluster;
      } catch (IllegalStateException e) {
        cluster.close();
        if (tries == ServerProcess.PORT_TRIES || !ServerProcess.isPortInUse(e)) {
          throw e;
        }
      } catch (UncheckedIOException e) {
        cluster.close(); // The program cannot be run.
        throw e;
      }
    }
  }

  private ServerProcess prepare(MemberAddress address, List<String> more) {
    String all = addresses.stream().map(MemberAddress::founding).collect(Collectors.joining(","));
    List<String> whole = new ArrayList<>(flags);
    whole.addAll(more);
    endpointsEver.add(address.clientUrl());
    return new ServerProcess(binary, address, all, whole);
  }

  /**
   * Adds a voting member to the running cluster, starts it with an empty directory, and waits until
   * it serves clients. It becomes the last of {@link #members}.
   *
   * @throws io.grpc.StatusRuntimeException if the cluster rejects the member
   * @throws IllegalStateException if the member does not serve clients within {@link
   *     ServerProcess#PATIENCE}
   */
  public ServerProcess addMember() {
    return addMember(this::announce);
  }

  /**
   * Like {@link #addMember()}, but {@code announce} adds the member to the cluster, for instance as
   * a learner.
   *
   * @param announce adds a member with this name and peer URL
   */
  public ServerProcess addMember(BiConsumer<String, String> announce) {
    MemberAddress address = nextAddress();
    announce.accept(address.name(), ServerProcess.url(binary, address.peerUrl()));
    addresses.add(address);
    ServerProcess member = prepare(address, List.of("--initial-cluster-state=existing"));
    members.add(member);
    member.restart();
    return member;
  }

  /** Prepares a further member, which is not started. */
  public ServerProcess prepare() {
    MemberAddress address = nextAddress();
    addresses.add(address);
    ServerProcess member = prepare(address, List.of());
    members.add(member);
    return member;
  }

  /**
   * Drops a member that was removed from the cluster, and kills its process if it is still running.
   */
  public void forget(ServerProcess removed) {
    members.remove(removed);
    addresses.removeIf(address -> address.name().equals(removed.name()));
    removed.close();
  }

  private MemberAddress nextAddress() {
    named++;
    return fronts.apply(MemberAddress.free("m" + named));
  }

  /**
   * Retries while the cluster is unhealthy: it accepts new members only some time after its start.
   */
  private void announce(String name, String peerUrl) {
    Polling.await(
        ADD_PATIENCE,
        "the cluster to accept " + name,
        () -> {
          try {
            propose(peerUrl);
            return true;
          } catch (StatusRuntimeException e) {
            if (EtcdError.UNHEALTHY.message().equals(e.getStatus().getDescription())) {
              return false;
            }
            throw e;
          }
        });
  }

  private void propose(String peerUrl) {
    ServerProcess running =
        members.stream().filter(ServerProcess::isAlive).findFirst().orElseThrow();
    ManagedChannel channel =
        Grpc.newChannelBuilder(running.clientUrl().getAuthority(), credentials()).build();
    try {
      ClusterGrpc.newBlockingStub(channel)
          .withDeadlineAfter(ADD_DEADLINE_SECONDS, TimeUnit.SECONDS)
          .memberAdd(MemberAddRequest.newBuilder().addPeerURLs(peerUrl).build());
    } finally {
      channel.shutdownNow();
    }
  }

  private ChannelCredentials credentials() {
    if (!binary.hasTls()) {
      return InsecureChannelCredentials.create();
    }
    try {
      return TlsChannelCredentials.newBuilder()
          .trustManager(TestCertificates.trustedCa().toFile())
          .build();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Restarts all members after all of them have exited, and waits until they serve clients. They
   * start at the same time, since none is ready before a quorum runs.
   */
  public void startAll() {
    startAgain(members);
  }

  /**
   * Restarts members that have exited, all at the same time, and waits until they serve clients.
   */
  public void startAgain(List<ServerProcess> ended) {
    ended.forEach(ServerProcess::launch);
    ended.forEach(ServerProcess::awaitReady);
  }

  /** Returns the members in the order of their names, running or not. */
  public List<ServerProcess> members() {
    return List.copyOf(members);
  }

  /** Returns the client URLs of all members. */
  public List<URI> endpoints() {
    return members.stream().map(ServerProcess::clientUrl).toList();
  }

  /** Kills all processes and deletes their directories. Idempotent. */
  @Override
  public void close() {
    ClientTap.clusterClosed(endpointsEver);
    Cleanup.forAll(members, ServerProcess::close);
  }
}
