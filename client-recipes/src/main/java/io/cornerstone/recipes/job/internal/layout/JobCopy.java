package io.cornerstone.recipes.job.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A local copy of the live keys of one job. Not thread-safe. */
public final class JobCopy {
  private final JobKeys job;
  private final Instances instances;

  /** The few keys that are no declarations. */
  private final Map<Bytes, KeyValue> others = new LinkedHashMap<>();

  public JobCopy(JobKeys job) {
    this.job = job;
    this.instances = new Instances(job);
  }

  /** Adds or replaces a key of this job. */
  public void put(KeyValue kv) {
    remove(kv.key());
    if (!kv.key().startsWith(job.instances())) {
      others.put(kv.key(), kv);
    } else if (isLeased(kv)) {
      instances.add(kv);
    }
  }

  public void remove(Bytes key) {
    others.remove(key);
    instances.remove(key);
  }

  public boolean isEmpty() {
    return others.isEmpty() && instances.isEmpty();
  }

  public LiveKeys read() {
    Optional<KeyValue> stateKey = Optional.ofNullable(others.get(job.state()));
    return new LiveKeys(
        stateKey,
        stateKey.flatMap(kv -> JobState.decode(kv.value())),
        others.containsKey(job.paused()),
        Optional.ofNullable(others.get(job.requested())),
        others.values().stream()
            .filter(kv -> kv.key().startsWith(job.running()) && isLeased(kv))
            .findFirst(),
        instances);
  }

  /** Keys without a lease, such as copies made by a tool, would never be deleted. */
  private static boolean isLeased(KeyValue kv) {
    return !kv.lease().isNone();
  }
}
