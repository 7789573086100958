package io.cornerstone.server.boot.runtime;

import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.version.Program;
import io.grpc.ServerServiceDefinition;
import java.net.URI;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Access of a server to time, threads, files and other members. The test kit replaces parts of it
 * to inject faults.
 */
public interface ServerSeams {
  /** The system's clock, threads, files and network. */
  ServerSeams SYSTEM = new ServerSeams() {};

  /** Returns those of the system, without syncs if the storage is temporary. */
  static ServerSeams forStorage(StorageConfig storage) {
    return new ServerSeams() {
      @Override
      public Disk disk() {
        return TemporaryDirectory.diskFor(storage, new FileDisk());
      }
    };
  }

  /** Returns the clock for timeouts. */
  default Clock clock() {
    return new SystemClock();
  }

  /** Returns the clock for the lifetimes of leases and for the age of the history. */
  default Clock lifetimes() {
    return clock();
  }

  /** Returns the version that the member runs. */
  default Program program() {
    return Program.CURRENT;
  }

  default Disk disk() {
    return new FileDisk();
  }

  /** Returns the scheduler that the server uses instead of {@code threads}. */
  default Scheduler scheduler(Scheduler threads) {
    return threads;
  }

  /** Called with the threads of the server's sockets, before they have any work. */
  default void started(EventLoops loops) {}

  /** Called on each thread of the server's sockets when it starts. */
  default void setUpSocketThread() {}

  /** Called on any thread with a failure that stops the server. Must work without free heap. */
  default void failed(Throwable cause) {}

  /** Returns the network that the member uses instead of {@code network}. */
  default PeerNetwork network(PeerIdentity self, PeerNetwork network) {
    return network;
  }

  /**
   * Returns who takes the service for other members, if the caller owns the peer port. The server
   * then binds no peer URL.
   */
  default Optional<Consumer<ServerServiceDefinition>> peerPort() {
    return Optional.empty();
  }

  /** Returns the event loops of the peer port, if the caller owns it. */
  default Optional<EventLoops> peerLoops() {
    return Optional.empty();
  }

  /** Returns the URL to publish for a client URL, if none is configured. */
  default URI advertised(URI bound) {
    return bound;
  }

  /** Returns a further check of {@code /readyz}, which gives a reason or an empty string. */
  default Optional<Supplier<String>> readiness() {
    return Optional.empty();
  }

  /** Returns false if a server with a {@link #readiness} check stays ready without a leader. */
  default boolean needsLeader() {
    return true;
  }

  /** Creates further HTTP endpoints for the client ports. The program adds the v2 API here. */
  default Optional<HttpExtension> httpExtension(HttpExtension.Host host) {
    return Optional.empty();
  }
}
