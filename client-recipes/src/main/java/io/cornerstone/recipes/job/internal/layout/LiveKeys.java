package io.cornerstone.recipes.job.internal.layout;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The keys of one job at one revision, without its history.
 *
 * @param state is empty if {@code stateKey} is missing or unreadable
 * @param instances is no snapshot: it follows the later changes of the {@link JobCopy}
 */
public record LiveKeys(
    Optional<KeyValue> stateKey,
    Optional<JobState> state,
    boolean isPaused,
    Optional<KeyValue> request,
    Optional<KeyValue> hold,
    Instances instances) {
  /** Reads the keys of a job, and ignores those of other jobs. */
  public static LiveKeys among(JobKeys job, Collection<KeyValue> keys) {
    JobCopy copy = new JobCopy(job);
    keys.stream().filter(kv -> job.owns(kv.key())).forEach(copy::put);
    return copy.read();
  }

  public Optional<String> runningOn() {
    return hold.map(kv -> kv.value().utf8());
  }

  /** Returns the fencing token of the current run, or 0 if there is no run. */
  public long runToken() {
    return hold.map(KeyValue::createRevision).orElse(0L);
  }

  /** An operator requests a stop by writing the key of the hold a second time. */
  public boolean isStopRequested() {
    return hold.filter(kv -> kv.version() > 1).isPresent();
  }

  /** Whether a run has timed out or was stopped, and still has its hold. */
  public boolean isStuck() {
    return isStopRequested()
        || (hold.isPresent()
            && state
                .filter(known -> !known.isRunning())
                .flatMap(JobState::lastOutcome)
                .equals(Optional.of(Outcome.TIMED_OUT)));
  }

  /** Returns the revision of the last change of the state, or 0 if there is no state. */
  public long stateRevision() {
    return stateKey.map(KeyValue::modRevision).orElse(0L);
  }

  /**
   * Returns the conditions that the keys which a plan depends on are unchanged. They also compare
   * the value of the state, because revisions can repeat after a restore.
   */
  public List<Compare> unchanged(JobKeys job) {
    List<Compare> conditions = new ArrayList<>();
    conditions.add(Compare.modRevision(job.state(), Relation.EQUAL, stateRevision()));
    stateKey.ifPresent(kv -> conditions.add(Compare.value(kv.key(), Relation.EQUAL, kv.value())));
    long requested = request.map(KeyValue::modRevision).orElse(0L);
    conditions.add(Compare.modRevision(job.requested(), Relation.EQUAL, requested));
    conditions.add(isPaused ? Compare.exists(job.paused()) : Compare.missing(job.paused()));
    return conditions;
  }
}
