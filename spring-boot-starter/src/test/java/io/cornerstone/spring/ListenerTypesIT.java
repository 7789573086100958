package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.queue.Delivery;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Each listener of a queue can get each of its items. */
@ExtendWith(OutputCaptureExtension.class)
class ListenerTypesIT {
  private final ApplicationContextRunner runner =
      Contexts.withoutCluster()
          .withPropertyValues("cornerstone.close-timeout=200ms", "shop.queue=orders");

  static class Event {}

  static class Placed extends Event {}

  static class Cancelled extends Event {}

  abstract static class First<T> {
    @QueueListener("orders")
    public void first(T item) {}
  }

  static class OfPlaced extends First<Placed> {}

  static class OfEvent extends First<Event> {}

  static class OfMap extends First<Map<String, Object>> {}

  static class OfPlacedList extends First<List<Placed>> {}

  static class OfDelivery {
    @QueueListener("orders")
    public void first(Delivery<Placed> item) {}
  }

  abstract static class Second<T> {
    @QueueListener("${shop.queue}")
    public void second(T item) {}
  }

  static class AlsoOfPlaced extends Second<Placed> {}

  static class OfCancelled extends Second<Cancelled> {}

  static class OfCancelledList extends Second<List<Cancelled>> {}

  @Test
  void unrelatedTypesEndTheStart() {
    Map.of(
            OfPlaced.class, OfCancelled.class,
            OfDelivery.class, OfCancelled.class,
            OfPlacedList.class, OfCancelledList.class)
        .forEach((one, other) ->
            runner
                .withBean(one)
                .withBean(other)
                .run(context ->
                    assertThat(Contexts.analysisOf(context))
                        .contains(".first", ".second", "Placed", "Cancelled", "orders")));
  }

  @Test
  void equalTypesStartQuietly(CapturedOutput log) {
    runner
        .withBean(OfDelivery.class)
        .withBean(AlsoOfPlaced.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(log).doesNotContain(".second");
  }

  @Test
  void aTypeThatCanStandForTheOtherStartsWithAWarning(CapturedOutput log) {
    for (Class<?> general : List.of(OfEvent.class, OfMap.class)) {
      runner
          .withBean(general)
          .withBean(AlsoOfPlaced.class)
          .run(context -> assertThat(context).hasNotFailed());
    }

    assertThat(log.getAll().lines().filter(line -> line.contains(".second"))).hasSize(2);
  }
}
