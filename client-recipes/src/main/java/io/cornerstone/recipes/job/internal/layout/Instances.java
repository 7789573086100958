package io.cornerstone.recipes.job.internal.layout;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The instances that declare one job. After an outage each of them writes its declaration again,
 * and the job plans after each write. So a change, and each question of a plan, is handled without
 * a pass over all instances. A declaration is decoded once, at the first question after its change.
 * Not thread-safe.
 */
public final class Instances {
  private final JobKeys job;
  private final Map<Bytes, KeyValue> undecoded = new LinkedHashMap<>();
  private final Map<Bytes, Instance> byKey = new HashMap<>();
  private final NavigableSet<Instance> latestFirst =
      new TreeSet<>(
          Comparator.comparingLong(Instance::revision).reversed().thenComparing(Instance::key));
  private final Multiset<Instant> since = TreeMultiset.create();
  private final Multiset<String> applications = LinkedHashMultiset.create();

  /**
   * @param revision is that of the instance's first declaration, so a new session does not make the
   *     instance seem younger. The exception is a restore that has lowered the revisions
   */
  public record Instance(Bytes key, LeaseId lease, Declaration declared, long revision) {}

  Instances(JobKeys job) {
    this.job = job;
  }

  /** Adds a key that is not known. */
  public void add(KeyValue declaration) {
    undecoded.put(declaration.key(), declaration);
  }

  public void remove(Bytes key) {
    undecoded.remove(key);
    Instance known = byKey.remove(key);
    if (known != null) {
      latestFirst.remove(known);
      since.remove(known.declared().since());
      applications.remove(known.declared().application());
    }
  }

  public boolean isEmpty() {
    return undecoded.isEmpty() && byKey.isEmpty();
  }

  /** Returns all instances, with the latest declaration first. */
  public Stream<Instance> stream() {
    decodeNew();
    return latestFirst.stream();
  }

  public Optional<Instance> withSession(LeaseId lease) {
    decodeNew();
    return Optional.ofNullable(byKey.get(job.instance(lease)))
        .filter(one -> one.lease().equals(lease));
  }

  /** Returns the earliest {@link Declaration#since}. */
  public Optional<Instant> earliestSince() {
    decodeNew();
    return since.elementSet().stream().findFirst();
  }

  /** Returns each application once. */
  public Stream<String> applications() {
    decodeNew();
    return applications.elementSet().stream();
  }

  private void decodeNew() {
    for (KeyValue kv : undecoded.values()) {
      Declaration.decode(kv.value()).ifPresent(declared -> index(kv, declared));
    }
    undecoded.clear();
  }

  private void index(KeyValue kv, Declaration declared) {
    long first = declared.firstRevision();
    long revision = first > 0 && first < kv.modRevision() ? first : kv.modRevision();
    Instance instance = new Instance(kv.key(), kv.lease(), declared, revision);
    byKey.put(kv.key(), instance);
    latestFirst.add(instance);
    since.add(declared.since());
    applications.add(declared.application());
  }
}
