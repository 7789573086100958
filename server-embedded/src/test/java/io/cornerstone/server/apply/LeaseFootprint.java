package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.store.SegmentEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Measures the heap that a lease without keys needs in the state machine of a leader: in the lessor
 * and in the store. Run by hand. The argument is the number of leases, 1,000,000 by default.
 */
final class LeaseFootprint {
  private static final int COMMIT_EVERY = 1000;

  private LeaseFootprint() {}

  public static void main(String[] arguments) throws IOException {
    final int count = arguments.length == 0 ? 1_000_000 : Integer.parseInt(arguments[0]);
    final Path directory = Files.createTempDirectory("lease-footprint");
    final FileDisk disk = new FileDisk();
    try (SegmentEngine engine =
        SegmentEngine.open(disk, directory.resolve("store"), SegmentEngine.Options.DEFAULT)) {
      final Applier applier = Applier.open(engine);
      applier.lessor().promote(0, 0);
      grant(applier, 1, COMMIT_EVERY); // Loads the classes and fills the store's buffers.
      final long before = usedBytes();
      grant(applier, COMMIT_EVERY + 1, COMMIT_EVERY + count);
      System.out.printf("%.1f bytes per lease%n", (double) (usedBytes() - before) / count);
      if (applier.lessor().grantedSeconds(idOf(count)) != 60) {
        throw new IllegalStateException("a lease is missing");
      }
    } finally {
      disk.delete(directory);
    }
  }

  private static void grant(Applier applier, long from, long until) {
    for (long index = from; index <= until; index++) {
      final ByteString request =
          LeaseGrantRequest.newBuilder().setID(idOf(index)).setTTL(60).build().toByteString();
      applier.apply(
          new LogPosition(1, index),
          new Command(index, CommandKind.LEASE_GRANT, Identity.NONE, request));
      if (index % COMMIT_EVERY == 0) {
        applier.lessor().timeToLive(idOf(index), false, 0); // Starts the clocks.
        applier.commit();
      }
    }
  }

  private static long idOf(long index) {
    return index * 7919;
  }

  private static long usedBytes() {
    final Runtime runtime = Runtime.getRuntime();
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
