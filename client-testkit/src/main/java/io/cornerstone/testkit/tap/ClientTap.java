package io.cornerstone.testkit.tap;

import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.ChannelWrapper;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.testkit.wire.TcpProxy;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands between one client and all its channels. Thread-safe. */
public final class ClientTap implements ChannelWrapper {
  /** The remedies for a client that is open on purpose. */
  static final String ADVICE =
      "to test a restart, keep the cluster open: stop its members and call restartAll(), or call"
          + " faults().wipeAll() for a restart without data. An application that outlives a test"
          + " class, as in Quarkus, needs one cluster for all classes: see docs/guide/quarkus.md";

  private static final Pattern ADDRESS = Pattern.compile("https?://(.+):([0-9]{1,5})/?");
  private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

  private final Throwable creation = new Throwable("the client was created here");
  private final String thread = Thread.currentThread().getName();
  private final HeldReplies replies = new HeldReplies();

  /** The server behind each address of the client, when the client first used the address. */
  private final Map<String, String> servers = new ConcurrentHashMap<>();

  private final Set<String> closedAddresses = ConcurrentHashMap.newKeySet();

  private ClientTap() {}

  /** Gives a tap to each client that this JVM creates from now on. Idempotent. */
  public static void install() {
    SystemSeams.setWrappers(ClientTap::new);
  }

  /** Returns the tap of a client; empty if the client is older than the first cluster. */
  public static Optional<ClientTap> of(GrpcClient client) {
    return client.wrapper() instanceof ClientTap tap ? Optional.of(tap) : Optional.empty();
  }

  /**
   * Cuts the open clients of a cluster off from its ports for ever, and warns of each. A later
   * cluster may get the same ports. So this method empties the queue, and a second call does
   * nothing.
   */
  public static void clusterClosed(Queue<String> endpoints) {
    List<String> closed = new ArrayList<>();
    for (String endpoint = endpoints.poll(); endpoint != null; endpoint = endpoints.poll()) {
      closed.add(serverAt(endpoint));
    }
    GrpcClient.running().forEach(client -> of(client).ifPresent(tap -> tap.cutOff(closed)));
  }

  private void cutOff(List<String> closed) {
    List<String> addresses =
        servers.keySet().stream().filter(at -> closed.contains(servers.get(at))).sorted().toList();
    if (closedAddresses.addAll(addresses)) {
      Warnings.log(
          ("a client of %s is still open, although its test cluster is closed; it cannot reach a"
                  + " later cluster. Close the client or its coordinator, which the thread %s"
                  + " created at %s; %s")
              .formatted(addresses, thread, creator(), ADVICE),
          creation);
    }
  }

  /** Returns the first caller that is neither the JDK nor a factory of clients. */
  private String creator() {
    Pattern factories =
        Pattern.compile(
            "(java|jdk)\\..*|io\\.cornerstone\\.(.*\\.internal\\..*|.*\\.(ClientTap|Client"
                + "|Coordinator|TestCluster))");
    for (StackTraceElement frame : creation.getStackTrace()) {
      if (!factories.matcher(frame.getClassName()).matches()) {
        return frame.toString();
      }
    }
    return "an unknown place";
  }

  /** Returns the same text for all ways to reach a server, also through proxies of the kit. */
  static String serverAt(String address) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      return address;
    }
    return LOOPBACK.contains(parts.group(1))
        ? ":" + TcpProxy.portBehind(Integer.parseInt(parts.group(2)))
        : parts.group(1) + ":" + parts.group(2);
  }

  /** Returns the replies to this client, which a fault can hold back. */
  public HeldReplies replies() {
    return replies;
  }

  @Override
  public ManagedChannel wrap(String address, ManagedChannel channel) {
    String server = servers.computeIfAbsent(address, ClientTap::serverAt);
    return new TappedChannel(channel, server, replies, () -> closedAddresses.contains(address));
  }
}
