package io.cornerstone.testkit.simulation.internal;

import com.google.errorprone.annotations.FormatMethod;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The connections between clients and members. Machines are known by their names. */
public final class ClientNetwork {
  private static final long DELAY_NANOS_MIN = 50_000;
  private static final long DELAY_NANOS_MAX = 2 * SimEvents.MILLI;
  private static final long RARE_DELAY_NANOS_MAX = 200 * SimEvents.MILLI;

  private final SimEvents events;
  private final RandomGenerator random;
  private final Log log;
  private final Map<String, Host> hosts = new TreeMap<>();
  private final Map<String, Long> exactDelays = new TreeMap<>(); // By process.
  private final Set<String> cuts = new TreeSet<>();
  private final Set<Connection> connections = new LinkedHashSet<>();

  /** Receives what happens, for people. */
  public interface Log {
    /** Receives an event that is rare. */
    void event(String text);

    /** Receives the begin or the end of a call. */
    void call(String text);
  }

  public ClientNetwork(SimEvents events, RandomGenerator random, Log log) {
    this.events = events;
    this.random = random;
    this.log = log;
  }

  /** Adds the machine of a member. It refuses connections until {@link #serve}. */
  public Host addHost(String name, String address) {
    final Host host = new Host(name);
    hosts.put(address, host);
    return host;
  }

  /**
   * Accepts connections for the process of a member.
   *
   * @param pausedUntil when the process continues; in the past if it runs
   */
  public void serve(Host host, List<ServerServiceDefinition> services, LongSupplier pausedUntil) {
    host.serve(new Host.Server(services, pausedUntil));
  }

  /**
   * The process of a member has ended. Its machine resets the connections, unless it has lost
   * power.
   */
  public void stop(Host host, boolean losesPower) {
    host.stop(losesPower);
    if (!losesPower) {
      connectionsTo(host).forEach(Connection::reset);
    }
  }

  /** The machine of a member has power again: it refuses connections until {@link #serve}. */
  public void start(Host host) {
    host.start();
  }

  private List<Connection> connectionsTo(Host host) {
    return connections.stream().filter(connection -> connection.isTo(host)).toList();
  }

  /** Breaks all connections to a member. Clients open new ones. */
  public void reset(Host host) {
    connectionsTo(host).forEach(Connection::reset);
  }

  /** The process of a client has ended. */
  public void end(ProcessThreads process) {
    List.copyOf(connections).stream()
        .filter(connection -> connection.isFrom(process))
        .forEach(Connection::abandon);
  }

  /** The network of a client in this process. */
  public Network of(String process, ProcessThreads threads, ClientConfig config) {
    return address -> {
      final Host host = hosts.get(address);
      if (host == null) {
        throw new IllegalArgumentException(
            "no member of this simulation has the address "
                + address
                + "; it has "
                + hosts.keySet());
      }
      return channel(process, threads, config, () -> host);
    };
  }

  /** Creates a channel that asks the route for the member of each new connection. */
  public ManagedChannel channel(
      String process, ProcessThreads threads, ClientConfig config, Supplier<Host> route) {
    return new SimChannel(this, process, threads, route, config);
  }

  /** Cuts or restores one direction. */
  public void setCut(String from, String to, boolean isCut) {
    if (isCut) {
      cuts.add(from + ">" + to);
    } else if (cuts.remove(from + ">" + to)) {
      deliver();
    }
  }

  /** Restores all directions, and continues with processes that were paused. */
  public void mend() {
    cuts.clear();
    deliver();
  }

  private void deliver() {
    List.copyOf(connections).forEach(Connection::deliver);
  }

  boolean isCut(String from, String to) {
    return cuts.contains(from + ">" + to);
  }

  SimEvents events() {
    return events;
  }

  /** Gives each message from and to a process this delay, instead of a random one. */
  public void setDelay(String process, long nanos) {
    exactDelays.put(process, nanos);
  }

  long delayNanos(String from, String to) {
    final Long exact = exactDelays.get(exactDelays.containsKey(from) ? from : to);
    if (exact != null) {
      return exact;
    }
    final boolean isSlow = random.nextInt(200) == 0 && events.hasRareDelays();
    final long max = isSlow ? RARE_DELAY_NANOS_MAX : DELAY_NANOS_MAX;
    return random.nextLong(DELAY_NANOS_MIN, max);
  }

  /** Returns the number of connections that either end still knows. */
  public int connections() {
    return connections.size();
  }

  void remember(Connection connection) {
    connections.add(connection);
  }

  void forget(Connection connection) {
    connections.remove(connection);
  }

  @FormatMethod
  void trace(String format, @Nullable Object... arguments) {
    log.event(String.format(Locale.ROOT, format, arguments));
  }

  @FormatMethod
  void traceCall(String format, @Nullable Object... arguments) {
    log.call(String.format(Locale.ROOT, format, arguments));
  }
}
