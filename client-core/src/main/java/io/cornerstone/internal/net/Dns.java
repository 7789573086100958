package io.cornerstone.internal.net;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * Queries records with the JDK's DNS client. Blocks.
 *
 * @param serverUrl {@code dns://host:port}, or {@link #PLATFORM}
 * @param tries how often a server is asked; the first try takes up to 1 s, each next twice as long
 */
public record Dns(String serverUrl, int tries) {
  /** The URL for the name servers of the platform. */
  public static final String PLATFORM = "dns:";

  private static final Pattern LABELS = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.?");
  private static final String TIMEOUT_MILLIS = "1000";

  /** The SRV records of a name; empty if it has none, or does not offer the service. */
  public List<SrvRecord> services(String name) throws IOException {
    final List<SrvRecord> found = new ArrayList<>();
    for (String text : records(name, "SRV")) {
      final SrvRecord service = service(name, text);
      // RFC 2782: the target "." means that the service is not available.
      if (!service.target().isEmpty()) {
        found.add(service);
      }
    }
    return found;
  }

  /** Parses priority, weight, port and host. */
  private static SrvRecord service(String name, String text) throws IOException {
    final String[] parts = text.strip().split("\\s+", -1);
    try {
      return new SrvRecord(
          parts[3].replaceFirst("\\.$", ""),
          Integer.parseInt(parts[2]),
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new IOException("malformed SRV record of " + name + ": " + text, e);
    }
  }

  /**
   * The records of a name, as text; empty if the name does not exist.
   *
   * <p>JNDI interprets a name with a colon as the URL of any directory, and would load objects from
   * it. Therefore only names that consist of DNS labels are passed to it.
   */
  @SuppressWarnings("BanJNDI")
  public List<String> records(String name, String type) throws IOException {
    if (!LABELS.matcher(name).matches()) {
      throw new UnknownHostException("not a DNS name: " + name);
    }
    try {
      InitialDirContext context = new InitialDirContext(environment());
      try {
        Attribute attribute = context.getAttributes(name, new String[] {type}).get(type);
        return attribute == null ? List.of() : texts(attribute);
      } finally {
        context.close();
      }
    } catch (NameNotFoundException e) {
      return List.of();
    } catch (NamingException e) {
      throw new IOException(type + " records of " + name + ": " + e, e);
    }
  }

  @SuppressWarnings("JdkObsolete") // JNDI requires a Hashtable.
  private Hashtable<String, String> environment() {
    Hashtable<String, String> environment = new Hashtable<>();
    environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    environment.put(Context.PROVIDER_URL, serverUrl);
    environment.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
    environment.put("com.sun.jndi.dns.timeout.retries", Integer.toString(tries));
    return environment;
  }

  private static List<String> texts(Attribute attribute) throws NamingException {
    List<String> texts = new ArrayList<>();
    NamingEnumeration<?> values = attribute.getAll();
    while (values.hasMore()) {
      texts.add(String.valueOf(values.next()));
    }
    return texts;
  }
}
