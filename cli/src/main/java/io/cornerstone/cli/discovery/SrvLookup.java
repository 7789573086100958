package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.util.List;

/** Looks up SRV records in DNS. */
@FunctionalInterface
public interface SrvLookup {
  /**
   * Returns the SRV records of a name such as {@code _etcd-server._tcp.example.com}.
   *
   * @throws IOException if the name does not exist or no name server answers
   */
  List<SrvRecord> find(String name) throws IOException;
}
