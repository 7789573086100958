package io.cornerstone.testkit.history;

import io.cornerstone.testkit.history.Search.Finding;
import io.cornerstone.testkit.history.Search.Obstacle;
import io.cornerstone.testkit.history.Smallest.Part;
import io.cornerstone.testkit.history.Timeline.Bar;
import io.cornerstone.testkit.history.Timeline.Mark;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Checks whether a history is linearizable: whether each operation can have taken effect at one
 * moment between its begin and its end, so that a model explains all results.
 */
final class Linearizability {
  private static final int STATES_MAX = 1_000_000;
  private static final Duration REDUCTION_MAX = Duration.ofSeconds(5);

  private Linearizability() {}

  /**
   * Checks calls, which need not come from a {@link History}. If they cannot be explained, finding
   * the smallest part may take another five seconds.
   *
   * @param limit the time after which to give up
   */
  static <S, I> Verdict check(Model<S, I> model, List<Call<I>> calls, Duration limit) {
    long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(limit);
    Map<Object, List<Call<I>>> parts =
        calls.stream()
            .filter(call -> call.outcome().kind() != Outcome.Kind.FAILED)
            .collect(
                Collectors.groupingBy(
                    call -> model.partition(call.operation()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    boolean isDecided = true;
    for (List<Call<I>> part : parts.values()) {
      Finding<I> finding = new Search<>(model, part).run(deadline, STATES_MAX);
      Obstacle<I> obstacle = finding.obstacle();
      if (obstacle != null) {
        long reductionEnd = System.nanoTime() + REDUCTION_MAX.toNanos();
        Part<I> smallest = new Smallest<>(model, reductionEnd).of(part, obstacle);
        return new Verdict.Unexplained(timeline(model, calls, smallest));
      }
      isDecided &= finding.answer() == Search.Answer.EXPLAINED;
    }
    return isDecided ? new Verdict.Explained() : undecided(calls, limit);
  }

  private static <I> Verdict undecided(List<Call<I>> calls, Duration limit) {
    long unknown = calls.stream().filter(Call::isOptional).count();
    return new Verdict.Undecided(
        "no answer within %d ms and %,d states: there are %,d operations, %,d of unknown outcome. "
                .formatted(TimeUnit.MILLISECONDS.convert(limit), STATES_MAX, calls.size(), unknown)
            + "Fewer of them at a time, or a longer limit, may help.");
  }

  private static <S, I> Timeline timeline(Model<S, I> model, List<Call<I>> calls, Part<I> part) {
    Call<I> last = part.obstacle().call();
    String headline =
        last.process()
            + ": "
            + model.describe(last.operation(), last.outcome())
            + "\nThis cannot be explained: "
            + part.obstacle().reason()
            + ".";
    List<Bar> bars =
        calls.stream()
            .map(call ->
                new Bar(
                    call.process(),
                    model.describe(call.operation(), call.outcome()),
                    call.begin(),
                    call.end(),
                    call.equals(last)
                        ? Mark.UNEXPLAINED
                        : part.calls().contains(call) ? Mark.PART : Mark.CONTEXT))
            .toList();
    return new Timeline(headline, bars);
  }
}
