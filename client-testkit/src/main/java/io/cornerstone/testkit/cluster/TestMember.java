package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.testkit.event.EventLog;
import io.cornerstone.testkit.host.Directories;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link TestCluster}, which a test can stop, kill and restart. Operations that the
 * backend does not support throw {@link UnsupportedOperationException}; a test that asks for the
 * {@link Capability} is skipped instead.
 */
public abstract sealed class TestMember
    permits JvmMember, ProcessMember, ContainerMember, RemoteMember {
  private final String name;
  private final String endpoint;

  private volatile EventLog log = new EventLog();
  private EventLog.@Nullable Event outage;

  TestMember(String name, String endpoint) {
    this.name = name;
    this.endpoint = endpoint;
  }

  /** Records what happens to the member in the log of its cluster. */
  final void logTo(EventLog log) {
    this.log = log;
  }

  /** Records that the member does not serve clients, until {@link #recordRecovery}. */
  final synchronized void recordOutage(String how) {
    recordRecovery();
    outage = log.begin(name + " " + how);
  }

  final synchronized void recordRecovery() {
    if (outage != null) {
      outage.over();
      outage = null;
    }
  }

  /** Returns whether a test has stopped or suspended the member, not counting {@link #throttle}. */
  final synchronized boolean isDown() {
    return outage != null;
  }

  /** Suspends or resumes the member for a moment, unless it is down. */
  final synchronized void throttle(boolean isSuspended) {
    if (isRunning() && !isDown()) {
      if (isSuspended) {
        suspend();
      } else {
        unsuspend();
      }
    }
  }

  /** Returns the name of the member. */
  public final String name() {
    return name;
  }

  /** Returns the client endpoint, which stays the same after a restart. */
  public final String endpoint() {
    return endpoint;
  }

  /** Returns whether the member is started; also true while it is suspended. */
  public abstract boolean isRunning();

  /** Shuts the member down in an orderly way. Does nothing if it is not running. */
  public abstract void stop();

  /**
   * Stops the member like a crash: nothing is flushed, and no connection is closed in an orderly
   * way. Does nothing if it is not running.
   */
  public abstract void kill();

  /**
   * Starts the member again with its data and ports. Does not wait until it serves clients; see
   * {@link TestCluster#awaitReady}.
   */
  public abstract void restart();

  /**
   * Suspends the member: it stops responding, but its connections stay open. Needs {@link
   * Capability#PAUSE}.
   */
  public final synchronized void pause() {
    suspend();
    recordOutage("is suspended");
  }

  /** Resumes the member after {@link #pause}. */
  public final void resume() {
    unsuspend();
    recordRecovery();
  }

  /** Like {@link #pause}, without a record: for a member that is suspended again and again. */
  void suspend() {
    throw cannot(Capability.PAUSE);
  }

  /** Resumes the member after {@link #suspend}. */
  void unsuspend() {
    throw cannot(Capability.PAUSE);
  }

  /** Returns the data directory. Needs {@link Capability#DATA_DIR}. */
  public Path dataDir() {
    throw cannot(Capability.DATA_DIR);
  }

  /**
   * Returns the server object. Needs {@link Capability#IN_JVM}.
   *
   * @throws IllegalStateException if the member is not running
   */
  public EmbeddedServer server() {
    throw cannot(Capability.IN_JVM);
  }

  /** Returns the client endpoint of the member itself, where no fault of a link applies. */
  String ownEndpoint() {
    return endpoint;
  }

  /** Returns the URL at which the other members reach this one. */
  String peerUrl() {
    throw cannot(Capability.START);
  }

  /**
   * Starts the member without data, as a new member of a running cluster.
   *
   * @param peerUrls the peer URLs of all members, by name
   */
  void join(Map<String, String> peerUrls) {
    throw cannot(Capability.START);
  }

  /** Returns members as the value of {@code --initial-cluster}. */
  static String initialCluster(Map<String, String> peerUrls) {
    return peerUrls.entrySet().stream()
        .map(member -> member.getKey() + "=" + member.getValue())
        .collect(Collectors.joining(","));
  }

  /** Deletes the data of a member that is not running. */
  void deleteData() {
    Directories.delete(dataDir());
  }

  /** Waits until the member serves clients, if it is running. */
  abstract void awaitReady();

  /** Restarts or resumes the member, if a test has stopped or suspended it. */
  abstract void recover();

  /** Returns why the member is not running, to follow its name. */
  String absence() {
    return "not running";
  }

  /** Returns the last lines that the member has printed; empty if they are not accessible. */
  List<String> lastOutput(int lines) {
    return List.of();
  }

  final UnsupportedOperationException cannot(Capability capability) {
    return cannot("the backend of " + this, capability);
  }

  static UnsupportedOperationException cannot(String backend, Capability capability) {
    return new UnsupportedOperationException(
        "%s cannot %s; @WithCluster(needs = Capability.%s) skips a test there"
            .formatted(backend, capability.text(), capability));
  }

  @Override
  public final String toString() {
    return name + " at " + Endpoints.withoutLogin(endpoint) + (isRunning() ? "" : " (not running)");
  }
}
