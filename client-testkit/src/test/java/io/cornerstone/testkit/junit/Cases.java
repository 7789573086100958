package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs test classes as a user's build does. */
final class Cases {
  private Cases() {}

  static void assertPass(Class<?> tests, int count) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .build(),
            listener);
    TestExecutionSummary summary = listener.getSummary();
    assertThat(summary.getFailures().stream().map(failure -> failure.getException().toString()))
        .isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
  }
}
