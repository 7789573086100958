package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.seam.FaultyDisk;
import java.time.Duration;

/** The faults of the disks of members in this JVM. */
final class DiskFaults {
  private final TestCluster cluster;
  private final ActiveFaults active;

  /** Begins or ends one fault of a disk. */
  interface Switch {
    void set(FaultyDisk disk, boolean isFaulty);
  }

  DiskFaults(TestCluster cluster, ActiveFaults active) {
    this.cluster = cluster;
    this.active = active;
  }

  Fault slow(TestMember member, Duration sync) {
    if (TimeLimits.nanos(sync) == TimeLimits.NANOS_MAX) {
      return cluster.faults().hungDisk(member); // An endless sync would outlast its fault.
    }
    FaultyDisk disk = disk(member);
    String what =
        "the disk of " + member.name() + " needs " + Durations.text(sync) + " more per sync";
    return cluster
        .faults()
        .begin(what, () -> disk.slowDown(sync), () -> disk.slowDown(sync.negated()));
  }

  /** Begins a fault that can stop the member. The end of the disk's last fault restarts it. */
  Fault begin(TestMember member, String how, Switch fault) {
    FaultyDisk disk = disk(member);
    Runnable end =
        () -> {
          fault.set(disk, false);
          if (disk.isHealthy()) {
            if (disk.takeFailure()) {
              member.kill(); // It has stopped, or is about to.
            }
            active.recover(member);
          }
        };
    String what = "the disk of " + member.name() + " " + how;
    return cluster.faults().begin(what, () -> fault.set(disk, true), end);
  }

  private static FaultyDisk disk(TestMember member) {
    return JvmMember.needed(member, Capability.DISK).faults().faultyDisk();
  }
}
