package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.Dns;
import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;
import javax.naming.Context;

/**
 * Queries the name servers of the system, or the one in the system property {@code
 * java.naming.provider.url} ({@code dns://host:port}).
 */
public final class SystemSrvLookup implements SrvLookup {
  private static final int TRIES = 3;

  @Override
  public List<SrvRecord> find(String name) throws IOException {
    final String server = System.getProperty(Context.PROVIDER_URL, Dns.PLATFORM);
    final List<SrvRecord> found = new Dns(server, TRIES).services(name);
    if (found.isEmpty()) {
      throw new UnknownHostException("lookup of " + name + ": no SRV records");
    }
    return found;
  }
}
