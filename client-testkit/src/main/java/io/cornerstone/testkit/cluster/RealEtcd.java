package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.host.HostSystem;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An installed etcd: the binaries {@code etcd} and {@code etcdctl} on the {@code PATH}; on Windows,
 * {@code etcd.exe} and {@code etcdctl.exe}.
 *
 * @param etcd path of the server
 * @param etcdctl path of the control command
 */
public record RealEtcd(Path etcd, Path etcdctl) {
  /**
   * Searches the {@code PATH}; empty unless both binaries are found. Searches again on each call.
   */
  public static Optional<RealEtcd> find() {
    HostSystem system = HostSystem.CURRENT;
    return system
        .onPath("etcd")
        .flatMap(etcd -> system.onPath("etcdctl").map(etcdctl -> new RealEtcd(etcd, etcdctl)));
  }

  /** Returns whether both binaries are installed; for JUnit's conditions and assumptions. */
  public static boolean isAvailable() {
    return find().isPresent();
  }
}
