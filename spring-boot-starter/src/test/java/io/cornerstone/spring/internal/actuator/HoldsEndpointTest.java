package io.cornerstone.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.spring.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HoldsEndpointTest {
  private Instant now = Instant.EPOCH;

  @Test
  void listsTheJobsOfTheCoordinatorWhileTheyAreScheduled() {
    Map<String, Object> annotated = Map.of("name", "settlement", "method", "Shop.settle");
    HoldsEndpoint endpoint =
        new HoldsEndpoint(
            () -> now,
            kind -> kind == ScheduledJob.class ? List.of(annotated) : List.of(),
            true,
            jobs -> jobs);
    RecipeObserver events = endpoint.new Observer();

    events.jobMeasured("settlement", Duration.ZERO);
    events.jobMeasured("report", Duration.ZERO);
    assertThat(endpoint.holdings().jobs()).containsExactly(annotated, Map.of("name", "report"));

    now = now.plusSeconds(60);
    assertThat(endpoint.holdings().jobs()).containsExactly(annotated);
  }
}
