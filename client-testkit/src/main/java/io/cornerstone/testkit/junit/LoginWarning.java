package io.cornerstone.testkit.junit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.tap.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a test leaves logins on in the cluster that it shares with the later tests of its
 * class. It changes nothing, since the class may do that on purpose. Thread-safe.
 */
final class LoginWarning {
  /** The longest delay of a test whose cluster does not answer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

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
    hasFoundLogins = requiresLogin(cluster.endpoints());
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
   * Asks with default settings, since those of the class may be valid only while a test runs. Does
   * not ask a cluster with TLS, which may require a certificate that only the tests have. A
   * serializable read needs no quorum, and adds no entry to the log.
   */
  private static boolean requiresLogin(List<String> endpoints) {
    if (!endpoints.stream().allMatch(endpoint -> endpoint.startsWith("http://"))) {
      return false;
    }
    ClientConfig plain = ClientConfig.DEFAULT.withEndpoints(endpoints);
    try (Client client = GrpcClient.start(plain.withCallbackExecutor(Runnable::run))) {
      Waiting.join(
          client.kv().withTimeout(TIMEOUT).get("logins", GetOptions.DEFAULT.withSerializable()));
      return false;
    } catch (CompletionException e) {
      return e.getCause() instanceof EtcdException refusal
          && refusal.error().equals(Optional.of(EtcdError.USER_EMPTY));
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
