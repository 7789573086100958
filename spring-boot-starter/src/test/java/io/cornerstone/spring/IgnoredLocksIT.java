package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import io.cornerstone.testkit.cluster.TestCluster;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;

/**
 * The context of a test warns if it runs annotated methods without their locks, or on another
 * cluster.
 */
@ExtendWith(OutputCaptureExtension.class)
class IgnoredLocksIT {
  private static List<String> elsewhere = List.of();

  static class Ledger {
    @UnderLock("ledger")
    public void book() {}
  }

  @ContextConfiguration(classes = Ledger.class)
  static class Slice {}

  static class SameSlice extends Slice {}

  @AutoConfigureTestCluster
  static class WithCluster extends Slice {}

  @TestPropertySource(properties = "cornerstone.enabled=false")
  static class SwitchedOff extends Slice {}

  /** Spring registers a mock in the same way as this replacement. */
  static class Replaced extends Slice {
    @TestBean @Nullable Ledger ledger;

    static Ledger ledger() {
      return new Ledger();
    }
  }

  static class OwnCoordinator {
    @Bean
    Coordinator coordinator() {
      return Coordinator.connect(ClientConfig.DEFAULT.withEndpoints(elsewhere));
    }
  }

  @ContextConfiguration(classes = OwnCoordinator.class)
  static class OnAnotherCluster extends WithCluster {}

  @EnableAutoConfiguration
  static class Application {}

  @ContextConfiguration(classes = Application.class)
  @TestPropertySource(
      properties = {"cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1"})
  static class Whole extends Slice {}

  private static TestContext start(Class<?> test) {
    TestContext context = new TestContextManager(test).getTestContext();
    assertThat(context.getApplicationContext().getBean(Ledger.class)).isNotNull();
    return context;
  }

  @Test
  void aSliceWarnsAndStaysCached(CapturedOutput output) {
    TestContext first = start(Slice.class);

    assertThat(start(SameSlice.class).getApplicationContext())
        .isSameAs(first.getApplicationContext());
    assertThat(output)
        .containsOnlyOnce("Ledger runs without locks")
        .contains("@AutoConfigureTestCluster");
    first.markApplicationContextDirty(null);
  }

  @ParameterizedTest
  @ValueSource(classes = {WithCluster.class, SwitchedOff.class, Replaced.class, Whole.class})
  void otherContextsDoNotWarn(Class<?> test, CapturedOutput output) {
    start(test).markApplicationContextDirty(null);

    assertThat(output).doesNotContain("without locks", "does not use the cluster");
  }

  @Test
  void aCoordinatorOnAnotherClusterWarns(CapturedOutput output) {
    try (TestCluster other = TestCluster.start(1)) {
      elsewhere = other.endpoints();
      TestContext context = start(OnAnotherCluster.class);
      context.getApplicationContext().getBean(Ledger.class).book();
      context.markApplicationContextDirty(null);
    }

    assertThat(output).contains("does not use the cluster of the test, but " + elsewhere);
  }
}
