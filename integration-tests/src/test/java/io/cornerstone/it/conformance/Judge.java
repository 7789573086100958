package io.cornerstone.it.conformance;

import io.cornerstone.it.process.InstalledEtcd;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The etcd that our server is compared with: the one on the {@code PATH}, if the scripts know its
 * responses. That is 3.6, which our server follows, or 3.4.
 *
 * @param isOlder whether it is 3.4, so that some responses differ
 */
record Judge(Path binary, boolean isOlder) {
  static final String MISSING = "skipped, the PATH has no etcd 3.4 or 3.6";

  static Optional<Judge> find() {
    return InstalledEtcd.ofMinor(6)
        .map(etcd -> new Judge(etcd.etcd(), false))
        .or(() -> InstalledEtcd.ofMinor(4).map(etcd -> new Judge(etcd.etcd(), true)));
  }
}
