package io.cornerstone.cli.console;

import io.cornerstone.cli.console.web.ConsoleSettings;
import io.cornerstone.cli.console.web.PublicUrl;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.net.UrlLogins;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.tls.TlsManagers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The flags of the console, besides those for the connection that it shares with ctl. */
@Command(
    name = "console",
    description = "Shows the members, recipes and keys of a cluster in a browser.",
    customSynopsis = "cornerstone console [flags]",
    sortOptions = false)
final class ConsoleOptions {
  private static final String HOST = "[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]";
  private static final Pattern ADDRESS = Pattern.compile("(" + HOST + "):([0-9]{1,5})");

  @Option(
      names = "--listen-addr",
      paramLabel = "host:port",
      description =
          "Address of the console; default 127.0.0.1:2390. Any but loopback needs --cert-file,"
              + " and access control in the cluster.")
  private String listenAddr = "127.0.0.1:2390";

  @Option(names = "--allow-writes", description = "Let people change keys and recipes.")
  private boolean allowsWrites;

  @Option(
      names = "--key-prefix",
      paramLabel = "prefix",
      description = "Show only the keys under this prefix, as a client with that key prefix does.")
  private String keyPrefix = "";

  @Option(
      names = "--cert-file",
      paramLabel = "file",
      description = "Certificate that the console shows to browsers, in PEM.")
  private String certFile = "";

  @Option(names = "--key-file", paramLabel = "file", description = "Private key of --cert-file.")
  private String keyFile = "";

  @Option(
      names = "--allowed-hosts",
      paramLabel = "name",
      split = ",",
      description = "Host names that browsers use, besides that of --listen-addr and loopback.")
  private List<String> allowedHosts = new ArrayList<>();

  @Option(
      names = "--public-url",
      paramLabel = "url",
      description =
          "Address of a reverse proxy that browsers open, with its path. Needs https, and access"
              + " control in the cluster.")
  private String publicUrl = "";

  @Option(
      names = "--proxy-guards-access",
      description =
          "The proxy decides who may use the console, so --public-url needs neither."
              + " The rules of --listen-addr stay.")
  private boolean isGuardedByProxy;

  @Option(
      names = "--demo",
      description = "Start a throwaway cluster with running recipes, and show it; allows writes.")
  private boolean isDemo;

  boolean isDemo() {
    return isDemo;
  }

  /**
   * @throws IllegalArgumentException if a flag has a bad value
   */
  ConsoleSettings settings(ClientConfig client) {
    for (String host : allowedHosts) {
      if (!host.matches(HOST)) {
        String all = String.join(",", allowedHosts); // A comma in a password has split its URL.
        String shown = UrlLogins.hide(all).equals(all) ? host : all;
        throw new IllegalArgumentException(
            "--allowed-hosts takes names without a scheme or port, not \""
                + UrlLogins.hide(shown)
                + "\"");
      }
    }
    return new ConsoleSettings(
        client.withKeyPrefix(keyPrefix),
        address(),
        tls(),
        allowedHosts,
        publicUrl(),
        allowsWrites || isDemo);
  }

  private Optional<PublicUrl> publicUrl() {
    if (publicUrl.isEmpty() && isGuardedByProxy) {
      throw new IllegalArgumentException("--proxy-guards-access needs --public-url");
    }
    return publicUrl.isEmpty()
        ? Optional.empty()
        : Optional.of(PublicUrl.parse(publicUrl, isGuardedByProxy));
  }

  private InetSocketAddress address() {
    Matcher parts = ADDRESS.matcher(listenAddr);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65535) {
      throw new IllegalArgumentException(
          "--listen-addr must be host:port, not \"" + listenAddr + "\"");
    }
    return new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
  }

  private Optional<SSLContext> tls() {
    if (certFile.isEmpty() != keyFile.isEmpty()) {
      throw new IllegalArgumentException("--cert-file and --key-file need each other");
    }
    if (certFile.isEmpty()) {
      return Optional.empty();
    }
    try {
      KeyManager key = TlsManagers.key(FileNames.path(certFile), FileNames.path(keyFile));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {key}, null, null);
      return Optional.of(context);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("cannot use --cert-file and --key-file: " + e, e);
    }
  }
}
