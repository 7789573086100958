package io.cornerstone.testkit.junit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.tap.LoginSwitches;
import io.cornerstone.testkit.tap.Warnings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns once if a test leaves logins on in the cluster that it shares with the later tests of its
 * class. It changes nothing, since the class may do that on purpose. Thread-safe.
 */
final class LoginWarning {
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

  /** Sends no request, so it misses logins that another program has turned on. */
  synchronized void check(TestCluster cluster) {
    String test = endedTest;
    endedTest = null;
    if (test == null || hasFoundLogins || config.accessControl()) {
      return;
    }
    hasFoundLogins = LoginSwitches.areLeftOn(cluster.endpoints());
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

  private boolean clientsLackLogin(List<String> endpoints) {
    try {
      ClientConfig ofTests = config.clientConfig(endpoints);
      return ofTests.credentials().isEmpty() && ofTests.tokenSupplier().isEmpty();
    } catch (RuntimeException e) {
      return false; // The function of withClient needs a running test, and may add a login then.
    }
  }
}
