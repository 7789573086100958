package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.testkit.seam.MemberFaults;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member in this JVM, with its own consensus, disk and network. */
final class JvmMember extends TestMember {
  private final ServerConfig config;
  private final MemberFaults faults;
  private volatile @Nullable Running running;

  private record Running(EmbeddedServer server, ServerRun run) {
    /** Returns whether the server has stopped by itself, for instance because of its disk. */
    boolean hasStopped() {
      return run.stopped().isDone();
    }
  }

  JvmMember(ServerConfig config, MemberFaults faults) {
    super(config.name(), config.listeners().advertisedClientUrls().get(0).toString());
    this.config = config;
    this.faults = faults;
  }

  /** Returns a member whose capability exists only in this JVM, or refuses the test. */
  static JvmMember needed(TestMember member, Capability capability) {
    if (member instanceof JvmMember inJvm) {
      return inJvm;
    }
    throw member.cannot(capability);
  }

  MemberFaults faults() {
    return faults;
  }

  @Override
  public boolean isRunning() {
    return ifRunning().isPresent();
  }

  /** Returns the run; empty if the member has ended. */
  Optional<ServerRun> ifRunning() {
    return Optional.ofNullable(running).filter(run -> !run.hasStopped()).map(Running::run);
  }

  private Running running() {
    Running current = running;
    if (current == null || current.hasStopped()) {
      throw new IllegalStateException("member " + name() + " is not running");
    }
    return current;
  }

  @Override
  public EmbeddedServer server() {
    return running().server();
  }

  @Override
  List<String> lastOutput(int lines) {
    return faults.log().last(lines);
  }

  @Override
  String absence() {
    Running current = running;
    return current == null
        ? super.absence()
        : current
            .run()
            .stopped()
            .handle((done, failure) ->
                failure == null
                    ? super.absence()
                    : "has stopped by itself: " + Completions.unwrap(failure))
            .getNow(super.absence());
  }

  ServerRun run() {
    return running().run();
  }

  @Override
  public Path dataDir() {
    return config.storage().dataDir().orElseThrow();
  }

  @Override
  String ownEndpoint() {
    return config.listeners().clientUrls().get(0).toString();
  }

  @Override
  String peerUrl() {
    return config.listeners().peerUrls().get(0).toString();
  }

  @Override
  public void restart() {
    start(config);
  }

  @Override
  void join(Map<String, String> peerUrls) {
    Map<String, List<URI>> members = new TreeMap<>();
    peerUrls.forEach((name, url) -> members.put(name, List.of(URI.create(url))));
    start(config.withCluster(config.cluster().withInitialMembers(members).withJoinsExisting(true)));
  }

  /** Creates the data of a member that has none from a snapshot file. */
  void restore(Path snapshot, long revisionIncrease) {
    SnapshotRestore.from(snapshot).withRevisionIncrease(revisionIncrease).run(config);
  }

  private void start(ServerConfig config) {
    if (isRunning()) {
      throw new IllegalStateException("member " + name() + " is already running");
    }
    if (faults.faultyDisk().isHung()) {
      throw new IllegalStateException(
          "member " + name() + " cannot start while its disk hangs; end that fault first");
    }
    faults.log().during(() -> launch(config));
    recordRecovery();
  }

  private void launch(ServerConfig config) {
    ServerRun run = ServerRun.start(config, faults);
    running = new Running(ServerAccess.get().server(config, run), run);
  }

  @Override
  public void stop() {
    end("is stopped", EmbeddedServer::close);
  }

  @Override
  public void kill() {
    end("is killed", EmbeddedServer::kill);
  }

  private void end(String how, Consumer<EmbeddedServer> action) {
    final Running current;
    synchronized (this) {
      current = running;
      running = null;
      faults.resume(); // Threads that are suspended cannot end.
    }
    if (current != null) {
      if (!current.hasStopped()) {
        recordOutage(how);
      }
      boolean isHung = faults.faultyDisk().isHung(); // An orderly stop would need the disk.
      faults.log().during(isHung ? () -> abandon(current) : () -> action.accept(current.server()));
    }
  }

  private void abandon(Running current) {
    if (!current.hasStopped()) {
      current.run().loops().dropConnections(); // First, so that no caller sees the disk fail.
    }
    faults.faultyDisk().abandonDuring(current.server()::kill);
  }

  @Override
  synchronized void suspend() {
    faults.suspend(running().run());
  }

  @Override
  void unsuspend() {
    faults.resume();
  }

  @Override
  void recover() {
    if (isRunning()) {
      resume();
    } else if (!faults.faultyDisk().isHung()) { // Otherwise the end of that fault restarts it.
      restart();
    }
  }

  @Override
  void awaitReady() {
    Running current = running;
    if (current == null) {
      return;
    }
    try {
      Waiting.get(current.run().ready(), TestCluster.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + name() + " was starting", e);
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          name() + " did not serve clients within " + TestCluster.PATIENCE, e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(name() + " stopped before it served clients", e);
    }
  }
}
