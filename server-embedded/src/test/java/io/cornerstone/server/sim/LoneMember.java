package io.cornerstone.server.sim;

import com.google.protobuf.Message;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberOptions;
import io.cornerstone.server.member.MemberStart;
import io.cornerstone.server.member.MemberTuning;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** One process of a sole member, with its own simulated time, which advances during calls. */
final class LoneMember {
  static final Path DIRECTORY = Path.of("/data");
  private static final InitialCluster FOUNDING =
      InitialCluster.of("m", Map.of("m", List.of("http://m:1")), "token");
  private static final long CALL_MILLIS = 20;

  private final SimEvents events = new SimEvents();
  private final List<Throwable> failures = new ArrayList<>();
  private final RunningMember running;

  private LoneMember(
      SimDisk disk, long seed, long snapshotCount, boolean mayFound, MemberTuning tuning)
      throws IOException {
    final RandomGenerator random = new Random(TestSeeds.vary(seed));
    final SimNetwork network = new SimNetwork(events, random, to -> 0);
    running =
        RunningMember.open(
            new MemberOptions(
                "m",
                List.of("http://m:2"),
                Duration.ofMillis(100),
                Duration.ofSeconds(1),
                snapshotCount,
                snapshotCount / 4,
                MemberLimits.DEFAULT,
                List.of(),
                true,
                tuning),
            SimSeams.of(events, random, disk, failures::add),
            new MemberStart(DIRECTORY, FOUNDING, mayFound, true),
            network::of,
            failures::add);
    running.start();
    run(100);
  }

  /**
   * Opens the data on the disk, or founds a cluster if it is empty. {@code snapshotCount} is the
   * number of entries between compactions of the log.
   */
  static LoneMember start(SimDisk disk, long seed, long snapshotCount) throws IOException {
    return new LoneMember(disk, seed, snapshotCount, true, MemberTuning.DEFAULT);
  }

  /** Founds a cluster on an empty disk, with the given tuning. */
  static LoneMember start(MemberTuning tuning) throws IOException {
    return new LoneMember(new SimDisk(), 1, 1000, true, tuning);
  }

  /** Opens the data on the disk, which must exist. */
  static LoneMember startExisting(SimDisk disk) throws IOException {
    return new LoneMember(disk, 1, 100, false, MemberTuning.DEFAULT);
  }

  RunningMember running() {
    return running;
  }

  /** The reason why the member stopped; empty while it runs. */
  List<Throwable> failures() {
    return failures;
  }

  /** Advances simulated time. */
  void run(long millis) {
    events.runUntil(events.now() + millis * SimWorld.MILLI);
  }

  CompletableFuture<Outcome> propose(CommandKind kind, Message request) {
    final CompletableFuture<Outcome> result = running.propose(kind, request, Identity.NONE);
    run(CALL_MILLIS);
    return result;
  }

  CompletableFuture<Outcome> put(String key, String value) {
    return propose(CommandKind.PUT, putOf(key, value));
  }

  /** As {@link #put}, but no time passes. */
  void beginPut(String key, String value) {
    var _ = running.propose(CommandKind.PUT, putOf(key, value), Identity.NONE);
  }

  private static PutRequest putOf(String key, String value) {
    return PutRequest.newBuilder()
        .setKey(KvClient.bytes(key))
        .setValue(KvClient.bytes(value))
        .build();
  }

  /** Starts a linearizable read of one key. */
  CompletableFuture<RangeResult> get(String key) {
    final CompletableFuture<RangeResult> result =
        running.range(KvClient.rangeOf(key), Identity.NONE);
    run(CALL_MILLIS);
    return result;
  }
}
