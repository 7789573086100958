package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;

/** Looks up SRV records in DNS. */
@FunctionalInterface
public interface SrvLookup {
  /**
   * Returns the SRV records of a name such as {@code _etcd-server._tcp.example.com}.
   *
   * @throws UnknownHostException if the name does not exist or has no such records
   * @throws IOException if no name server answers, or the answer is an error
   */
  List<SrvRecord> find(String name) throws IOException;
}
