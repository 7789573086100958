package io.cornerstone.testkit.simulation.internal;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A connection between a client and a member. It can be half-open: each end notices only by a
 * frame, or by a missing answer to a ping, that the other end is gone.
 */
final class Connection {
  private final ClientNetwork network;
  private final SimChannel channel;
  private final Host host;
  private final ProcessThreads client;
  private final Direction up;
  private final Direction down;

  // What the client knows.
  private final Set<SimClientCall<?, ?>> calls = new LinkedHashSet<>();
  private boolean isOpen;
  private boolean isClosed;
  private long pingsSent;
  private long pingsAnswered;

  // What the member knows.
  private Host.@Nullable Server server;
  private final Set<SimServerCall<?, ?>> served = new LinkedHashSet<>();

  Connection(ClientNetwork network, SimChannel channel, String process, Host host) {
    this.network = network;
    this.channel = channel;
    this.host = host;
    this.client = channel.threads();
    this.up = new Direction(network, process, host.name(), host::pausedUntil);
    this.down = new Direction(network, host.name(), process, client::pausedUntil);
  }

  /** Whether the client can use it, as far as it knows. */
  boolean isOpen() {
    return isOpen;
  }

  void connect(ClientConfig config) {
    up.send(this::accept);
    final Runnable _ =
        client.schedule(
            config.connectTimeout().toNanos(),
            () -> {
              if (!isOpen) {
                close("connection timed out");
              }
            });
    pingLater(config);
  }

  private void accept() {
    server = host.server();
    if (server != null) {
      toClient(() -> {
        isOpen = true;
        channel.connected();
      });
    } else if (!host.isSilent()) {
      toClient(() -> broken("Connection refused"));
    }
  }

  private void pingLater(ClientConfig config) {
    final Runnable _ =
        client.schedule(
            config.pingInterval().toNanos(),
            () -> {
              if (isClosed) {
                return;
              }
              if (!calls.isEmpty()) {
                ping(config.pingTimeout().toNanos());
              }
              pingLater(config);
            });
  }

  private void ping(long timeoutNanos) {
    final long number = ++pingsSent;
    toServer(() -> toClient(() -> pingsAnswered = number));
    // After a pause of the process, an answer that has arrived meanwhile counts.
    final Runnable _ =
        client.schedule(
            timeoutNanos,
            () -> {
              final Runnable _ =
                  client.schedule(
                      SimEvents.MILLI,
                      () -> {
                        if (pingsAnswered < number) {
                          close("Keepalive failed. The connection is likely gone");
                        }
                      });
            });
  }

  void add(SimClientCall<?, ?> call) {
    calls.add(call);
  }

  void remove(SimClientCall<?, ?> call) {
    calls.remove(call);
    channel.closeIfDrained();
  }

  boolean hasCalls() {
    return !calls.isEmpty();
  }

  void add(SimServerCall<?, ?> call) {
    served.add(call);
  }

  void remove(SimServerCall<?, ?> call) {
    served.remove(call);
  }

  Host.@Nullable Server server() {
    return server;
  }

  /** Sends a frame to the member. If its process has ended meanwhile, its machine refuses it. */
  void toServer(Runnable frame) {
    up.send(() -> {
      if (isServed()) {
        frame.run();
      } else if (!host.isSilent()) {
        toClient(() -> broken("Connection reset by peer"));
      }
    });
  }

  /** Sends a frame to the client, which ignores it if it has closed the connection. */
  void toClient(Runnable frame) {
    down.send(() -> {
      if (!isClosed && !client.hasEnded()) {
        frame.run();
      }
    });
  }

  /** Runs an action on the member's side soon, unless its process ends before. */
  void soonOnServer(Runnable action) {
    network
        .events()
        .after(
            0,
            () -> {
              if (isServed()) {
                action.run();
              }
            });
  }

  private boolean isServed() {
    return server != null && server.equals(host.server());
  }

  /** The client gives up the connection. */
  void close(String reason) {
    if (!isClosed) {
      end();
      lost(reason);
    }
  }

  /** Tells the member that the client is gone. */
  private void end() {
    up.send(() -> {
      network.forget(this);
      if (isServed()) {
        cancelServed();
      }
    });
  }

  private void cancelServed() {
    List.copyOf(served).forEach(SimServerCall::cancel);
  }

  /** Breaks the connection. The process of the member may have ended. */
  void reset() {
    soonOnServer(this::cancelServed);
    toClient(() -> broken("Connection reset by peer"));
  }

  /** The machine of the member has ended the connection, so nothing has to arrive there. */
  private void broken(String reason) {
    network.forget(this);
    lost(reason);
  }

  /** The process of the client has ended; its machine tells the member. */
  void abandon() {
    if (!isClosed) {
      isClosed = true;
      end();
    }
  }

  boolean isTo(Host other) {
    return host == other;
  }

  boolean isFrom(ProcessThreads process) {
    return client == process;
  }

  private void lost(String reason) {
    if (isClosed) {
      return;
    }
    isClosed = true;
    isOpen = false;
    final Status status = Status.UNAVAILABLE.withDescription(reason);
    channel.disconnected(status);
    final List<SimClientCall<?, ?>> ended = List.copyOf(calls);
    calls.clear();
    ended.forEach(call -> call.closed(status));
  }

  /** Delivers what has waited for the network or for a paused process. */
  void deliver() {
    up.deliver();
    down.deliver();
  }
}
