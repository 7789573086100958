package io.cornerstone.cli.discovery;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Queries the name servers of the system, or the one in the system property {@code
 * java.naming.provider.url} ({@code dns://host:port}).
 */
public final class SystemSrvLookup implements SrvLookup {
  private static final String TYPE = "SRV";
  private static final String FIRST_TIMEOUT_MILLIS = "1000"; // Doubles with each attempt.
  private static final String ATTEMPTS = "3";

  @Override
  @SuppressWarnings("BanJNDI") // The DNS provider returns text and deserializes no objects.
  public List<Target> find(String name) throws IOException {
    final List<Target> targets = new ArrayList<>();
    try {
      final InitialDirContext dns = new InitialDirContext(environment());
      try {
        final Attribute records = dns.getAttributes(name, new String[] {TYPE}).get(TYPE);
        if (records == null) {
          return List.of();
        }
        final NamingEnumeration<?> each = records.getAll();
        while (each.hasMore()) {
          targets.add(parse(String.valueOf(each.next())));
        }
      } finally {
        dns.close();
      }
    } catch (NamingException e) {
      throw new IOException("lookup of " + name + ": " + e.getMessage(), e);
    }
    return targets;
  }

  /** Returns a Hashtable because JNDI requires one. */
  private static Hashtable<String, String> environment() {
    final Hashtable<String, String> settings = new Hashtable<>();
    settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    settings.put("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MILLIS);
    settings.put("com.sun.jndi.dns.timeout.retries", ATTEMPTS);
    return settings;
  }

  /** Parses priority, weight, port and host. */
  private static Target parse(String text) throws IOException {
    final String[] parts = text.strip().split("\\s+");
    try {
      final String host = parts[3];
      return new Target(
          host.endsWith(".") ? host.substring(0, host.length() - 1) : host,
          Integer.parseInt(parts[2]),
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new IOException("invalid SRV record: " + text, e);
    }
  }
}
