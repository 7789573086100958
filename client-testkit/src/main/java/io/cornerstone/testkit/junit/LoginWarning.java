package io.cornerstone.testkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.tap.Warnings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a test leaves logins on in the cluster that it shares with the later tests of its
 * class. It changes nothing, since the class may do that on purpose. Thread-safe.
 */
final class LoginWarning {
  /** The longest delay of a test whose cluster does not answer. */
  private static final int TIMEOUT_MILLIS = 2_000;

  /** A serializable read needs no quorum, and adds no entry to the log. */
  private static final String READ = "{\"key\":\"AA==\",\"serializable\":true}";

  private final TestClusterConfig config;

  /** The test that has ended since the last check; null if there is none. */
  @GuardedBy("this")
  private @Nullable String endedTest;

  @GuardedBy("this")
  private boolean hasFoundLogins;

  LoginWarning(TestClusterConfig config) {
    this.config = config;
  }

  synchronized void testEnded(String name) {
    endedTest = name;
  }

  /** Asks the cluster at most once for each test that has ended. Its members must be running. */
  synchronized void check(TestCluster cluster) {
    String test = endedTest;
    endedTest = null;
    if (test == null || hasFoundLogins || config.accessControl()) {
      return;
    }
    hasFoundLogins = cluster.endpoints().stream().limit(1).anyMatch(LoginWarning::requiresLogin);
    if (hasFoundLogins && clientsLackLogin(cluster.endpoints())) {
      Warnings.log(
          ("logins are still on after the test %s, so the later tests on its cluster fail with"
                  + " \"user name is empty\" unless their clients log in. Call auth().disable() at"
                  + " the end of the test that turns logins on, or give that method a cluster of"
                  + " its own with @WithCluster, or declare accessControl = true for the class")
              .formatted(test),
          null);
    }
  }

  /**
   * Sends a read without a login to the JSON gateway. A client would cost each test a new gRPC
   * channel, and the settings of the class may be valid only while a test runs. Does not ask a
   * member with TLS, which may require a certificate that only the tests have.
   */
  private static boolean requiresLogin(String endpoint) {
    if (!endpoint.startsWith("http://")) {
      return false;
    }
    try {
      URL range = URI.create(endpoint).resolve("/v3/kv/range").toURL();
      HttpURLConnection call = (HttpURLConnection) range.openConnection(Proxy.NO_PROXY);
      try {
        call.setConnectTimeout(TIMEOUT_MILLIS);
        call.setReadTimeout(TIMEOUT_MILLIS);
        call.setRequestProperty("Connection", "close");
        call.setDoOutput(true);
        call.getOutputStream().write(READ.getBytes(UTF_8));
        InputStream error =
            call.getResponseCode() == HttpURLConnection.HTTP_OK ? null : call.getErrorStream();
        return error != null
            && new String(error.readAllBytes(), UTF_8).contains(EtcdError.USER_EMPTY.message());
      } finally {
        call.disconnect();
      }
    } catch (IOException | IllegalArgumentException e) {
      return false; // The warning is only advice, and must not fail a test.
    }
  }

  private boolean clientsLackLogin(List<String> endpoints) {
    try {
      ClientConfig ofTests = config.clientConfig(endpoints);
      return ofTests.credentials().isEmpty() && ofTests.tokenSupplier().isEmpty();
    } catch (RuntimeException e) {
      return false; // The function of withClient needs a running test, and may add a login then.
    }
  }
}
