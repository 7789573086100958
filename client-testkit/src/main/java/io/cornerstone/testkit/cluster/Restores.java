package io.cornerstone.testkit.cluster;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.testkit.host.Cleanup;
import io.cornerstone.testkit.host.Directories;
import io.cornerstone.testkit.tap.LoginSwitches;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Replaces the data of all members of a cluster. Members in this JVM are restored from a snapshot
 * file. Processes get a copy of their directories, which needs no tool of their etcd version.
 */
final class Restores {
  private static final String SNAPSHOT = "snapshot.db";

  private final TestCluster cluster;
  private final ActiveFaults active;
  private final List<TestMember> founders;
  private final List<Backup> backups = new CopyOnWriteArrayList<>();

  Restores(TestCluster cluster, ActiveFaults active) {
    this.cluster = cluster;
    this.active = active;
    this.founders = cluster.members();
  }

  Backup backup() {
    require(Capability.DATA_DIR);
    Backup backup = new Backup(Directories.create("cornerstone-backup"));
    backups.add(backup);
    if (isInJvm()) {
      String leader = cluster.awaitLeader().ownEndpoint();
      cluster.awaitApplied(member -> member.ownEndpoint().equals(leader));
      var maintenance = cluster.admin().maintenance().withTimeout(TestCluster.PATIENCE);
      var _ = Waiting.join(maintenance.snapshot(leader, backup.directory().resolve(SNAPSHOT)));
    } else {
      whileDown(member -> Directories.copy(member.dataDir(), copyOf(member, backup)));
    }
    return backup;
  }

  void restore(Backup backup, long revisionIncrease) {
    if (!backups.contains(requireNonNull(backup, "backup"))) {
      throw new IllegalArgumentException("the backup is from another cluster");
    }
    if (revisionIncrease < 0) {
      throw new IllegalArgumentException("revisionIncrease is negative: " + revisionIncrease);
    }
    require(revisionIncrease > 0 ? Capability.IN_JVM : Capability.DATA_DIR);
    whileDown(member -> {
      deleteData(member);
      if (member instanceof JvmMember inJvm) {
        inJvm.restore(backup.directory().resolve(SNAPSHOT), revisionIncrease);
      } else {
        Directories.copy(copyOf(member, backup), member.dataDir());
      }
    });
  }

  void wipe() {
    require(Capability.DATA_DIR);
    whileDown(Restores::deleteData);
    cluster.protect();
  }

  /** Deletes the backups. */
  void close() {
    Cleanup.forAll(backups, backup -> Directories.delete(backup.directory()));
  }

  private static void deleteData(TestMember member) {
    member.deleteData();
    LoginSwitches.forget(member.ownEndpoint());
  }

  private void whileDown(Consumer<TestMember> change) {
    founders.forEach(TestMember::kill);
    founders.forEach(change);
    founders.forEach(active::recover);
    cluster.awaitReady();
  }

  private void require(Capability capability) {
    Backend backend = cluster.config().backend();
    if (!backend.capabilities().contains(capability)) {
      throw TestMember.cannot("the backend " + backend, capability);
    }
    if (!cluster.members().equals(founders)) {
      throw new IllegalStateException("members were added or removed; end these faults first");
    }
  }

  private boolean isInJvm() {
    return cluster.config().backend() instanceof Backend.InJvm;
  }

  private static Path copyOf(TestMember member, Backup backup) {
    return backup.directory().resolve(member.name());
  }
}
