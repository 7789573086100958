package io.cornerstone.server.sim;

import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimFaults.Kind;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;

/** A fault that hits all instances of an application together, and then passes. */
enum SharedFault {
  NO_SPACE,
  NO_INODES,
  /** Reads and writes fail, but nothing that was written is lost. */
  DETACHED_DISKS,
  HUNG_DISKS;

  /** Returns when the fault is over. */
  void strike(Fleet fleet, long nanos) {
    final List<SimInstance> all = List.copyOf(fleet.machines());
    fleet.site().trace("== %s on all instances for %.1f s".formatted(this, nanos / 1e9));
    fleet.allowDiskFaults();
    for (SimInstance machine : all) {
      final SimDisk disk = machine.disk();
      switch (this) {
        case NO_SPACE ->
            disk.faults().setCapacity(disk.totalBytes() + fleet.site().random().nextInt(500));
        case NO_INODES -> disk.faults().setHook(SharedFault::refuseNewFile);
        case DETACHED_DISKS -> disk.faults().setHook(SharedFault::refuseAllButSync);
        case HUNG_DISKS -> machine.hang(Hang.WHOLE_DISK, nanos);
      }
    }
    fleet.site().run(nanos);
    for (SimInstance machine : all) {
      machine.disk().faults().clear();
      machine.disk().faults().setHook(null);
    }
  }

  private static void refuseNewFile(Kind kind, Path path) throws IOException {
    if (kind == Kind.CREATE) {
      throw new FileSystemException(path.toString(), null, "No space left on device");
    }
  }

  /** A failed sync would drop writes. */
  private static void refuseAllButSync(Kind kind, Path path) throws IOException {
    if (kind != Kind.SYNC) {
      throw new IOException(path + ": Input/output error");
    }
  }
}
