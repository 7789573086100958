package io.cornerstone.it.process;

import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Writes one key after the other, each once, and records which were acknowledged and when. After a
 * failure, the outcome of that key is unknown, and the next one goes to the next member.
 */
final class WritingClient implements AutoCloseable {
  private static final Clock CLOCK = Clock.systemUTC();

  /**
   * Short, so that a client that has lost its leader soon tries another member. Doubles when all
   * members have failed: the machine may be too busy for it.
   */
  private static final long PUT_DEADLINE_MILLIS = 500;

  private static final int DOUBLINGS_MAX = 4;

  private final String prefix;
  private final List<URI> members;
  private final ExecutorService executor = Executors.newSingleThreadExecutor();
  private final ConcurrentSkipListMap<String, String> acknowledged = new ConcurrentSkipListMap<>();
  // Start of a write to its acknowledgement, both in milliseconds of wall time.
  private final ConcurrentSkipListMap<Long, Long> acknowledgedAt = new ConcurrentSkipListMap<>();
  private volatile boolean closed;
  // Beyond this number of writes the client slows down, and leaves the CPU to starting members.
  private volatile int fastUntil;

  private WritingClient(String prefix, List<URI> members) {
    this.prefix = prefix;
    this.members = members;
  }

  /** Starts to write keys that begin with {@code prefix}. */
  static WritingClient start(String prefix, List<URI> members) {
    WritingClient client = new WritingClient(prefix, List.copyOf(members));
    client.executor.execute(client::run);
    return client;
  }

  static long now() {
    return CLOCK.millis();
  }

  private void run() {
    List<Wire> wires = members.stream().map(Wire::new).toList();
    int member = 0;
    int failures = 0; // In a row.
    for (int i = 0; !closed; i++) {
      String key = "%s%06d".formatted(prefix, i);
      int doublings = Math.min(failures / members.size(), DOUBLINGS_MAX);
      long begun = now();
      try {
        wires.get(member).put(key, "value of " + key, PUT_DEADLINE_MILLIS << doublings);
        acknowledged.put(key, "value of " + key);
        acknowledgedAt.putIfAbsent(begun, now());
        failures = 0;
        if (acknowledged.size() > fastUntil) {
          Until.pause();
        }
      } catch (StatusRuntimeException e) {
        wires.get(member).reconnect();
        member = (member + 1) % members.size();
        failures++;
        Until.pause(); // A busy loop would take the CPU from starting members.
      }
    }
    wires.forEach(Wire::close);
  }

  /** Returns the writes acknowledged so far. */
  SortedMap<String, String> acknowledged() {
    return new TreeMap<>(acknowledged);
  }

  /** Waits until this many further writes are acknowledged. */
  void awaitMore(int writes, Duration timeout) {
    int goal = acknowledged.size() + writes;
    fastUntil = goal + 50; // The fault that follows meets a write in progress.
    Until.holds(
        goal + " acknowledged writes",
        timeout,
        () -> acknowledged.size() >= goal,
        () -> acknowledged.size() + " were acknowledged");
  }

  /**
   * Returns the time from {@code since} to the first acknowledgement of a write that began later.
   */
  Duration timeToWriteAfter(long since) {
    return Duration.ofMillis(acknowledgedAt.tailMap(since, false).firstEntry().getValue() - since);
  }

  /** Stops after the current write. */
  @Override
  public void close() {
    closed = true;
    executor.shutdown();
    try {
      if (!executor.awaitTermination(30, TimeUnit.SECONDS)) {
        throw new AssertionError("the writer did not stop");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
