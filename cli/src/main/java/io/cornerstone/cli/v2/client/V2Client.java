package io.cornerstone.cli.v2.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.cornerstone.cli.v2.tree.Node;
import io.cornerstone.cli.v2.tree.NodePaths;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.TlsManagers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** A blocking client for the nodes below one URL of a v2 keys API. */
public final class V2Client {
  /** One instance, since the JDK reuses a connection only with the same verifier. */
  private static final HostnameVerifier HOST_CHECK = TlsManagers::isValidForIrregularHost;

  private final String base;
  private final @Nullable String credentials;
  private final Proxy proxy;
  private final int timeoutMillis;
  private final @Nullable SSLSocketFactory sockets;

  /** A node, and its children that are not hidden. */
  public record Found(Node node, List<Node> children) {}

  /** The server has responded in a way that a retry would not change. */
  public static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    RejectedException(String message) {
      super(message);
    }
  }

  /**
   * @param url the directory; user and password in it are sent as Basic credentials
   * @throws IOException if a file of {@code tls} cannot be used
   */
  public V2Client(URI url, TlsFiles tls, Proxy proxy, Duration timeout) throws IOException {
    String authority = url.getRawAuthority();
    int at = authority.lastIndexOf('@');
    this.base =
        url.getScheme()
            + "://"
            + authority.substring(at + 1)
            + url.getRawPath().replaceFirst("/+$", "");
    // URI has no user info if the host has an underscore.
    this.credentials =
        at < 0 ? null : URLDecoder.decode(authority.substring(0, at).replace("+", "%2B"), UTF_8);
    this.proxy = proxy;
    this.timeoutMillis = (int) Math.max(0, Math.min(Integer.MAX_VALUE, timeout.toMillis()));
    this.sockets = tls.equals(TlsFiles.DEFAULT) ? null : sockets(tls);
  }

  /** Parses an http or https URL; empty if the text is none. */
  public static Optional<URI> parseUrl(String text) {
    try {
      String bare = Endpoints.clean(text);
      URI server = new URI(Endpoints.withoutUserInfo(bare));
      boolean isValid =
          bare.matches("https?://.*")
              && Endpoints.host(server) != null
              && Endpoints.port(server) <= 0xffff;
      return isValid ? Optional.of(new URI(bare)) : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Reads a node linearizably; empty if it does not exist. */
  public Optional<Found> get(String path) throws IOException {
    return receive(open(path, "quorum=true&sorted=true"), V2Error.KEY_NOT_FOUND);
  }

  /** Creates a key; returns false if it exists. */
  public boolean create(String path, String value) throws IOException {
    HttpURLConnection connection = open(path, "prevExist=false");
    connection.setRequestMethod("PUT");
    connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(("value=" + URLEncoder.encode(value, UTF_8)).getBytes(UTF_8));
    }
    return receive(connection, V2Error.KEY_EXISTS).isPresent();
  }

  private HttpURLConnection open(String path, String query) throws IOException {
    String escaped = URLEncoder.encode(path, UTF_8).replace("+", "%20").replace("%2F", "/");
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(base + escaped + "?" + query).toURL().openConnection(proxy);
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    if (sockets != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(sockets);
    }
    if (connection instanceof HttpsURLConnection secure) {
      secure.setHostnameVerifier(HOST_CHECK);
    }
    if (credentials != null) {
      connection.setRequestProperty(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
    }
    return connection;
  }

  private static Optional<Found> receive(HttpURLConnection connection, V2Error expected)
      throws IOException {
    int status = connection.getResponseCode();
    String problem = "not a response of the v2 API";
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      JsonObject body =
          JsonParser.parseString(in == null ? "" : new String(in.readAllBytes(), UTF_8))
              .getAsJsonObject();
      if (body.get("node") instanceof JsonObject node) {
        List<JsonElement> children =
            node.get("nodes") instanceof JsonArray all ? all.asList() : List.of();
        return Optional.of(
            new Found(
                node(node),
                children.stream().map(child -> node(child.getAsJsonObject())).toList()));
      }
      if (text(body, "errorCode", "").equals(Integer.toString(expected.code()))) {
        return Optional.empty();
      }
      problem = text(body, "message", problem) + " (" + text(body, "cause", "no cause") + ")";
    } catch (JsonParseException
        | IllegalStateException
        | NumberFormatException
        | DateTimeException e) {
      // Reported below.
    }
    String message = "HTTP " + status + ": " + problem;
    throw status >= 500 || status == 429
        ? new IOException(message)
        : new RejectedException(message);
  }

  private static Node node(JsonObject json) {
    String expiration = text(json, "expiration", "");
    return new Node(
        NodePaths.clean(text(json, "key", "")),
        text(json, "dir", "").equals("true") ? null : text(json, "value", ""),
        Long.parseLong(text(json, "createdIndex", "0")),
        Long.parseLong(text(json, "modifiedIndex", "0")),
        expiration.isEmpty()
            ? Node.NEVER
            : OffsetDateTime.parse(expiration).toInstant().toEpochMilli());
  }

  private static String text(JsonObject json, String name, String otherwise) {
    return json.get(name) instanceof JsonPrimitive value ? value.getAsString() : otherwise;
  }

  private static SSLSocketFactory sockets(TlsFiles tls) throws IOException {
    try {
      KeyManager[] keys =
          tls.certificate().isEmpty()
              ? null
              : new KeyManager[] {
                TlsManagers.key(tls.certificate().get(), tls.key().orElseThrow())
              };
      Path ca = tls.trustedCa().orElse(null);
      TrustManager[] trust = {TlsManagers.trust(ca == null ? null : PemFile.certificates(ca))};
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys, trust, null);
      return context.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw new IOException(TextFile.reason(e), e);
    }
  }
}
