package io.cornerstone.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.history.Timeline.Bar;
import io.cornerstone.testkit.history.Timeline.Mark;
import java.time.Duration;
import java.util.List;

/** Assertions on the answers of checks. */
public final class Verdicts {
  private Verdicts() {}

  /** Checks calls that no history has recorded. */
  public static <S, I> Verdict of(Model<S, I> model, List<Call<I>> calls) {
    return Linearizability.check(model, calls, Duration.ofSeconds(60));
  }

  public static void assertExplained(Verdict verdict) {
    if (verdict instanceof Verdict.Unexplained unexplained) {
      throw new AssertionError(unexplained.timeline().text());
    }
    assertThat(verdict).isInstanceOf(Verdict.Explained.class);
  }

  /** Checks the reason, and that exactly these operations are marked. */
  public static void assertUnexplained(Verdict verdict, String reason, String... part) {
    assertThat(verdict).isInstanceOf(Verdict.Unexplained.class);
    Timeline timeline = ((Verdict.Unexplained) verdict).timeline();
    assertThat(timeline.text()).contains(reason);
    List<String> marked =
        timeline.bars().stream().filter(bar -> bar.mark() != Mark.CONTEXT).map(Bar::text).toList();
    assertThat(marked).as(timeline.text()).containsExactly(part);
  }
}
