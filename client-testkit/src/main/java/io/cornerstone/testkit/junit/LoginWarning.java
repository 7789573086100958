package io.cornerstone.testkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.tap.Warnings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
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

  /** Not sent with {@code HttpURLConnection}, whose JVM-wide settings belong to the tests. */
  private static final String REQUEST =
      "POST /v3/kv/range HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s";

  private static final int ANSWER_BYTES_MAX = 4_096;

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
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      URI member = URI.create(endpoint);
      socket.connect(new InetSocketAddress(member.getHost(), member.getPort()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request = REQUEST.formatted(member.getHost(), READ.length(), READ);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      byte[] answer = socket.getInputStream().readNBytes(ANSWER_BYTES_MAX);
      return new String(answer, UTF_8).contains(EtcdError.USER_EMPTY.message());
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
