package io.cornerstone.it.proxy;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.testkit.cluster.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Starts proxies for tests and reads their HTTP pages. */
public final class Proxies {
  /** The system property that runs all suites through the proxy, and at full length. */
  public static final String ALL = "cornerstone.proxy.all";

  static final Duration PATIENCE = Duration.ofSeconds(60);

  private Proxies() {}

  public static GrpcProxy before(List<String> endpoints) {
    return start(ProxyConfig.DEFAULT.withEndpoints(endpoints));
  }

  public static GrpcProxy start(ProxyConfig config) {
    try {
      return GrpcProxy.start(config);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the status code and the body. */
  static String page(String url) {
    try {
      HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
      int status = connection.getResponseCode();
      try (InputStream body =
          status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
        return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the sum of the series whose name and labels start with a match of the pattern. */
  static long metric(String endpoint, String pattern) {
    return page(endpoint + "/metrics")
        .lines()
        .filter(Pattern.compile("^" + pattern).asPredicate())
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .reduce(Long::sum)
        .orElseThrow();
  }

  static void awaitUpstreamWatches(GrpcProxy proxy, int count) {
    Polling.await(
        PATIENCE,
        count + " upstream watches",
        () -> metric(proxy.endpoint(), "cornerstone_proxy_upstream_watches") == count);
  }
}
