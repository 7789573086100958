package io.cornerstone.client.internal.tls;

import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** Checks the names of servers, protocols and cipher suites. */
public final class TlsNames {
  private TlsNames() {}

  /** Returns the supported ones; throws {@link IllegalArgumentException} if that drops all. */
  public static List<String> protocols(List<String> wanted) {
    return supported("protocols", wanted, SSLParameters::getProtocols);
  }

  /** Returns the supported ones; throws {@link IllegalArgumentException} if that drops all. */
  public static List<String> ciphers(List<String> wanted) {
    return supported("ciphers", wanted, SSLParameters::getCipherSuites);
  }

  /** Returns the name; throws {@link IllegalArgumentException} unless it is a host alone. */
  public static String serverName(String name) {
    try {
      if (name.equals(new URI("https://" + name).getHost())) {
        return name;
      }
    } catch (URISyntaxException e) {
      // Its message would quote the text, which may contain a password.
    }
    throw new IllegalArgumentException(
        "the server name must be a host name or an IP address, without a scheme or a port, such as etcd.example.com");
  }

  private static List<String> supported(
      String kind, List<String> wanted, Function<SSLParameters, String[]> names) {
    if (wanted.isEmpty()) {
      return List.of();
    }
    List<String> known = List.of(names.apply(parameters()));
    List<String> usable = wanted.stream().filter(known::contains).toList();
    if (usable.isEmpty()) {
      throw new IllegalArgumentException(
          "this JVM supports none of the " + kind + " " + wanted + ", only " + known);
    }
    return usable;
  }

  private static SSLParameters parameters() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[0], null);
      return context.getSupportedSSLParameters();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no TLS", e);
    }
  }
}
