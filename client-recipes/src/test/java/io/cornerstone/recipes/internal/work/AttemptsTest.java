package io.cornerstone.recipes.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.work.Attempts.Sequel;
import io.cornerstone.recipes.internal.work.WorkEnd.Cause;
import io.cornerstone.recipes.internal.work.WorkEnd.CutOff;
import io.cornerstone.recipes.queue.PermanentFailureException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AttemptsTest {
  private static final Attempts THREE = Attempts.upTo(3, PermanentFailureException.class);
  private static final Optional<Throwable> LOSS = Optional.of(new HoldLostException("uncertain"));

  private static WorkEnd failed(Throwable failure) {
    return new WorkEnd.Failed(failure, LogContext.ofThisThread());
  }

  @Test
  void workThatHasNotBegunOrWasShutDownUsesUpNoAttempt() {
    List<WorkEnd> ends =
        List.of(
            CutOff.NOT_BEGUN,
            new CutOff(Cause.NOT_BEGUN, Optional.empty(), LOSS),
            new CutOff(Cause.INTERRUPTED, Optional.empty(), Optional.empty()),
            new CutOff(Cause.THREW_AT_SHUTDOWN, Optional.of(new IOException()), Optional.empty()));

    assertThat(ends).map(end -> THREE.after(3, end)).containsOnly(Sequel.UNCOUNTED);
  }

  @Test
  void aFailureAndALossDuringTheWorkCount() {
    for (WorkEnd end :
        List.of(failed(new IOException()), new CutOff(Cause.HOLD_LOST, Optional.empty(), LOSS))) {
      assertThat(THREE.after(2, end)).isEqualTo(Sequel.RETRY);
      assertThat(THREE.after(3, end)).isEqualTo(Sequel.GIVE_UP);
    }
  }

  @Test
  void aPermanentCauseEndsEvenUnlimitedAttempts() {
    Attempts unlimited = Attempts.upTo(0, PermanentFailureException.class);
    WorkEnd wrapped = failed(new IOException(new PermanentFailureException("malformed")));

    assertThat(unlimited.isLast(Integer.MAX_VALUE)).isFalse();
    assertThat(unlimited.after(1, wrapped)).isEqualTo(Sequel.GIVE_UP);
  }

  @Test
  void theLargestNumberOfRetriesDoesNotOverflow() {
    assertThat(Attempts.firstAnd(0).isLast(1)).isTrue();
    assertThat(Attempts.firstAnd(Integer.MAX_VALUE).isLast(Integer.MAX_VALUE)).isFalse();
  }

  @Test
  void aPermanentFailureThatOnlyFollowsFromTheLossOfTheHoldEndsNothing() {
    HoldLostException loss = new HoldLostException("the visibility timeout has passed");
    loss.initCause(new PermanentFailureException("interrupted"));

    assertThat(THREE.after(1, failed(loss))).isEqualTo(Sequel.RETRY);
  }
}
