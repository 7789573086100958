package io.cornerstone.cli.discovery;

import java.io.IOException;
import java.util.List;

/** Looks up SRV records in DNS. */
@FunctionalInterface
public interface SrvLookup {
  /**
   * Host and port of a service.
   *
   * @param target host name without a trailing dot
   * @param priority targets with the lowest value are preferred
   * @param weight share of the target among those of the same priority
   */
  record Target(String target, int port, int priority, int weight) {
    public Target(String target, int port) {
      this(target, port, 0, 0);
    }
  }

  /**
   * Returns the SRV records of a name such as {@code _etcd-server._tcp.example.com}.
   *
   * @throws IOException if the name does not exist or no name server answers
   */
  List<Target> find(String name) throws IOException;
}
