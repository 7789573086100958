package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.StandIn;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class WithoutClusterTest {
  static class Orders {
    Orders(Coordinator coordinator) {}
  }

  static class Unrelated {
    Unrelated(Runnable missing) {}
  }

  private static void failsToStart(Class<?> bean, String... arguments) {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(bean, CornerstoneAutoConfiguration.class)
            .web(WebApplicationType.NONE)
            .properties("spring.main.banner-mode=off");
    assertThatThrownBy(() -> application.run(arguments)).hasMessageContaining("No qualifying bean");
  }

  @Test
  void aFailedStartSaysWhatToUseInstead(CapturedOutput output) {
    failsToStart(Orders.class, "--cornerstone.enabled=false");

    assertThat(output)
        .contains("Orders' needs a Coordinator", "cornerstone.enabled=false")
        .contains("@AutoConfigureTestCluster", "cornerstone.embedded.enabled=true")
        // Without a group, since a release can have any.
        .contains("dependency cornerstone-client-testkit", "add cornerstone-server-embedded");
  }

  @Test
  void aSliceWithoutTheStarterNamesTheAnnotation(CapturedOutput output) {
    SpringApplicationBuilder slice =
        new SpringApplicationBuilder(Orders.class).web(WebApplicationType.NONE);

    assertThatThrownBy(slice::run).hasMessageContaining("No qualifying bean");

    assertThat(output).contains("@AutoConfigureTestCluster").doesNotContain("enabled=false");
  }

  @Test
  void otherMissingBeansKeepTheirReport(CapturedOutput output) {
    failsToStart(Unrelated.class, "--cornerstone.enabled=false");

    assertThat(output).contains("Consider defining a bean").doesNotContain("TestCluster");
  }

  @Test
  void aTestSetsTheCurrentHold() {
    try (Registration outer = CurrentHold.set(StandIn.create().withFencingToken(7).hold())) {
      try (Registration inner = CurrentHold.set(StandIn.create().withFencingToken(8).hold())) {
        assertThat(CurrentHold.get().fencingToken()).isEqualTo(8);
      }
      assertThat(CurrentHold.get().fencingToken()).isEqualTo(7);
    }
    assertThatThrownBy(CurrentHold::get).hasMessageContaining("CurrentHold.set");
  }

  @Test
  void aLateCloseBringsNoHoldBack() {
    Registration outer = CurrentHold.set(StandIn.create().hold());
    Registration inner = CurrentHold.set(StandIn.create().hold());

    outer.close();
    inner.close();

    assertThatThrownBy(CurrentHold::get).isInstanceOf(IllegalStateException.class);
    try (Registration next = CurrentHold.set(StandIn.create().withFencingToken(9).hold())) {
      outer.close();
      assertThat(CurrentHold.get().fencingToken()).isEqualTo(9);
    }
  }

  @Test
  void anotherThreadCannotEndTheCurrentHold() {
    try (Registration current = CurrentHold.set(StandIn.create().hold())) {
      assertThatThrownBy(
              CompletableFuture.runAsync(current::close, task -> new Thread(task).start())::join)
          .hasMessageContaining("on the thread that called CurrentHold.set");
    }
  }
}
