package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.stm.StmAccess;
import org.jspecify.annotations.Nullable;

/**
 * The place of one call among the bodies around it. The innermost transaction of the same client
 * decides how the call runs:
 *
 * <ul>
 *   <li>If there is none, the call is a transaction of its own.
 *   <li>If the call can join it, the body runs in the current attempt of that transaction.
 *   <li>Otherwise the call is a transaction of its own that may only read. It would commit its
 *       writes once for each outer attempt.
 * </ul>
 */
final class CallPosition implements StmAccess.Call {
  private final Terms terms;
  private final int attemptsMax;
  private final @Nullable OpenBody outer;
  private final boolean joins;
  private final @Nullable String obstacle;
  private int joinedRuns;
  private @Nullable OpenBody lastOwnRun;

  CallPosition(Terms terms, int attemptsMax, @Nullable OpenBody around) {
    this.terms = terms;
    this.attemptsMax = attemptsMax;
    this.outer = around == null || around.hasEnded() ? null : around;
    Attempt ofClient = outer == null ? null : outer.attemptOf(terms.client());
    this.obstacle = ofClient == null ? null : ofClient.terms().obstacleFor(terms).orElse(null);
    this.joins = ofClient != null && obstacle == null;
  }

  @Override
  public boolean joins() {
    return joins;
  }

  @Override
  public OpenBody beginInOuter() {
    if (joinedRuns++ == attemptsMax) {
      throw new ContendedException(
          attemptsMax,
          "other calls inside the same transaction changed its keys. Make these calls one after"
              + " the other");
    }
    return OpenBody.joining(requireNonNull(outer), terms.client());
  }

  @Override
  public OpenBody begin(Transaction own) {
    return begin(((AsyncTransaction) own).attempt());
  }

  OpenBody begin(Attempt own) {
    if (obstacle != null) {
      own.writes()
          .refuseWrites(
              "this call is inside the body of another transaction, and may only read. It cannot"
                  + " join that transaction, because "
                  + obstacle
                  + ", or make this call after the outer one has returned");
    }
    lastOwnRun = OpenBody.owning(outer, own);
    return lastOwnRun;
  }

  @Override
  public void committed() {
    if (!requireNonNull(lastOwnRun).merge()) {
      throw new IllegalStateException(
          "this call has committed, but a call inside it has joined an outer transaction, whose keys"
              + " another coroutine changed meanwhile. Make these calls one after the other");
    }
  }
}
