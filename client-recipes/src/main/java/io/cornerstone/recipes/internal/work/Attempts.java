package io.cornerstone.recipes.internal.work;

import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides whether an attempt counts towards a limit, and whether it was the last one. Attempts are
 * numbered from 1. This class is pure.
 */
public final class Attempts {
  private final long max;
  private final Predicate<Throwable> isPermanent;
  private final Function<Throwable, Optional<Duration>> delayOf;

  /** What follows an attempt. */
  public enum Sequel {
    /** The work is complete. */
    DONE,
    /** The attempt is taken back, because its work has not begun or a shutdown has cut it off. */
    UNCOUNTED,
    /** The attempt is taken back, because its handler has asked for a delay. */
    POSTPONED,
    /** The attempt counts, and another one follows. */
    RETRY,
    /** The attempt counts, and it was the last one. */
    GIVE_UP
  }

  private Attempts(long max, Predicate<Throwable> isPermanent) {
    this(max, isPermanent, failure -> Optional.empty());
  }

  private Attempts(
      long max, Predicate<Throwable> isPermanent, Function<Throwable, Optional<Duration>> delayOf) {
    this.max = max;
    this.isPermanent = isPermanent;
    this.delayOf = delayOf;
  }

  /**
   * Allows {@code max} attempts, or any number if it is 0.
   *
   * @param permanent a failure of this type, or with such a cause, ends the attempts at once
   */
  public static Attempts upTo(int max, Class<? extends Throwable> permanent) {
    return new Attempts(max == 0 ? Long.MAX_VALUE : max, permanent::isInstance);
  }

  /** Allows a first attempt and {@code further} more, whatever their failures are. */
  public static Attempts firstAnd(int further) {
    return new Attempts(further + 1L, failure -> false);
  }

  /** Returns these rules, with a type of exception that postpones an attempt. */
  public <X extends Throwable> Attempts postponedBy(Class<X> type, Function<X, Duration> delay) {
    return new Attempts(
        max,
        isPermanent,
        thrown -> Optional.of(thrown).filter(type::isInstance).map(type::cast).map(delay));
  }

  /**
   * Returns the delay that an exception or one of its causes asks for. A permanent failure or a
   * lost hold overrides its causes.
   */
  public Optional<Duration> postponement(Throwable thrown) {
    return Failures.causes(thrown)
        .takeWhile(cause -> !(cause instanceof HoldLostException) && !isPermanent.test(cause))
        .flatMap(cause -> delayOf.apply(cause).stream())
        .findFirst();
  }

  public boolean isLast(long attempt) {
    return attempt >= max;
  }

  public boolean isLast(long attempt, Throwable failure) {
    return isLast(attempt) || isPermanent(failure);
  }

  /** What work throws after its hold has stopped it only follows from the stop, and is ignored. */
  public boolean isPermanent(Throwable failure) {
    return Failures.causes(failure)
        .takeWhile(cause -> !(cause instanceof HoldLostException))
        .anyMatch(isPermanent);
  }

  /**
   * Returns what follows an attempt at an item or a timer. Work that loses its hold while it runs
   * counts, because it may be the cause: it can have paused its process or used up its memory.
   */
  public Sequel after(long attempt, WorkEnd end) {
    return switch (end) {
      case WorkEnd.Returned() -> Sequel.DONE;
      case WorkEnd.Postponed _ -> Sequel.POSTPONED;
      case WorkEnd.CutOff cutOff when !cutOff.hasBegun() || cutOff.isShutdown() -> Sequel.UNCOUNTED;
      case WorkEnd.Failed _, WorkEnd.CutOff _ ->
          isLast(attempt, failureOf(end)) ? Sequel.GIVE_UP : Sequel.RETRY;
    };
  }

  /** Returns the error to store for an attempt whose sequel is a retry or the end of all. */
  public static Throwable failureOf(WorkEnd end) {
    return switch (end) {
      case WorkEnd.Failed failed -> failed.failure();
      case WorkEnd.CutOff cutOff -> cutOff.holdLoss().orElseThrow();
      case WorkEnd.Returned(), WorkEnd.Postponed _ ->
          throw new IllegalArgumentException("the attempt has not failed: " + end);
    };
  }
}
