package io.cornerstone.server.boot.instance;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.instance.SeedLookup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds where an instance runs. A container has a host name and an address of its own, but it
 * shares the kernel, and so the id that Linux draws at each boot.
 */
final class InstanceLocation {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private InstanceLocation() {}

  static Location of(JoinConfig join, URI peerUrl) {
    return of(join, peerUrl, BOOT_ID);
  }

  /** In a trial on one machine, each loopback address stands for a host. */
  static Location of(JoinConfig join, URI peerUrl, Path bootId) {
    final String address = Endpoints.requireHost(peerUrl);
    final boolean isLoopback = SeedLookup.isLoopback(address);
    final String host =
        join.host().or(() -> isLoopback ? Optional.empty() : read(bootId)).orElse(address);
    return new Location(host, join.zone().orElse(""), isLoopback);
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file).strip()).filter(id -> !id.isEmpty());
    } catch (IOException e) {
      return Optional.empty(); // Only Linux has the file.
    }
  }
}
