package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import java.time.Instant;

/** One run of a {@linkplain Coordinator#schedule job}. Thread-safe. */
public interface JobRun {
  /** The work of a job. */
  @FunctionalInterface
  interface Work {
    /** Does the work. It must end soon after an interrupt. */
    void run(JobRun run) throws Exception;
  }

  /**
   * The due time; for {@link CoordinatedJob#runNow}, the start of the first attempt. Repeats and
   * retries have the same, so it can identify the work.
   */
  Instant scheduledAt();

  /** 1 for the first run of a due time, and one more for each repeat or retry. */
  int attempt();

  /** Whether {@link CoordinatedJob#runNow} has asked for this run; it then has no due time. */
  boolean isManual();

  /**
   * What excludes other runs of the job until the work returns. A transaction that it guards has no
   * effect once another run may have started. Only the coordinator can release it.
   */
  CoordinatedHold hold();

  /** A number that is greater for each later run of the job; see {@link Hold#fencingToken}. */
  default long fencingToken() {
    return hold().fencingToken();
  }

  /**
   * Runs operations in one transaction, if this run still has the job.
   *
   * @throws HoldLostException if it has not; nothing was written
   * @throws io.cornerstone.client.IndeterminateException if it is unknown whether the transaction
   *     ran
   */
  @CanIgnoreReturnValue
  default TxnResult write(Op... ops) throws InterruptedException {
    return hold().write(ops);
  }

  /**
   * Runs up to 126 operations and records the success of this run, in one transaction. So they take
   * effect at most once for a due time. The run is then never repeated, whatever the work does
   * afterwards. Without this call, the success is recorded when the work returns.
   *
   * @throws HoldLostException if this run no longer has the job, if a timeout, a shutdown or an
   *     outage has interrupted it, or if the caller is inside {@code run} or {@code call} of a lock
   *     whose timeout or loss has interrupted it; nothing was written
   * @throws IllegalStateException if this run is complete already, or if the thread is in an open
   *     Spring transaction, whose commit could still fail
   * @throws io.cornerstone.client.IndeterminateException if it is unknown whether the transaction
   *     ran
   */
  void complete(Op... ops) throws InterruptedException;
}
