package io.cornerstone.recipes.job.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.Declaration;
import io.cornerstone.recipes.job.internal.layout.Instances;
import io.cornerstone.recipes.job.internal.layout.JobCopy;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of a job's keys follows the declarations of a fleet, and decodes each of them once. */
class JobCopyTest {
  private static final JobKeys JOB = JobKeys.named("invoices");

  private final JobCopy copy = new JobCopy(JOB);

  /** Each decoding makes a new object. */
  private final Set<Declaration> decodings = Sets.newIdentityHashSet();

  private long revision;

  @ParameterizedTest
  @ValueSource(ints = {50, 500})
  void newSessionsOfTheWholeFleetCostOneDecodingEach(int fleet) {
    for (int instance = 1; instance <= fleet; instance++) {
      declare(instance, "billing", 0, 0);
    }
    countDecodings();
    assertThat(decodings).hasSize(fleet);

    for (int instance = 1; instance <= fleet; instance++) {
      copy.remove(key(instance));
      countDecodings();
      declare(fleet + instance, "billing", 0, instance);
      countDecodings();
    }

    assertThat(decodings).hasSize(2 * fleet);
    assertThat(leases()).hasSize(fleet);
  }

  @Test
  void eachAnswerFollowsNewChangedAndDeletedDeclarations() {
    declare(1, "billing", 10, 0);
    declare(2, "shop", 10, 0);
    declare(3, "billing", 30, 0);
    assertThat(leases()).containsExactly(3L, 2L, 1L);
    assertThat(instances().applications()).containsExactlyInAnyOrder("billing", "shop");

    declare(4, "billing", 40, 1); // The first instance has a new session, and is no younger.
    assertThat(leases()).containsExactly(3L, 2L, 1L, 4L);
    copy.remove(key(1));
    assertThat(leases()).containsExactly(3L, 2L, 4L);
    assertThat(instances().earliestSince()).contains(Instant.ofEpochSecond(10));
    assertThat(instances().withSession(new LeaseId(1))).isEmpty();
    assertThat(instances().withSession(new LeaseId(4))).isPresent();

    declare(2, "billing", 50, 0);
    assertThat(leases()).containsExactly(2L, 3L, 4L);
    assertThat(instances().earliestSince()).contains(Instant.ofEpochSecond(30));
    assertThat(instances().applications()).containsExactly("billing");

    List.of(2, 3, 4).forEach(lease -> copy.remove(key(lease)));
    assertThat(instances().earliestSince()).isEmpty();
    assertThat(copy.isEmpty()).isTrue();
  }

  @Test
  void aDeclarationThatIsDamagedOrLosesItsLeaseNoLongerCounts() {
    declare(1, "billing", 0, 0);
    KeyValue second = declare(2, "billing", 0, 0);
    assertThat(leases()).hasSize(2);

    copy.put(new KeyValue(key(1), Bytes.of("damaged"), 1, 3, 2, new LeaseId(1)));
    copy.put(new KeyValue(key(2), second.value(), 2, 4, 2, LeaseId.NONE));

    assertThat(leases()).isEmpty();
  }

  @CanIgnoreReturnValue
  private KeyValue declare(long lease, String application, long since, long firstRevision) {
    Declaration declared =
        new Declaration(
            application, "host", "schedule", Instant.ofEpochSecond(since), firstRevision, 0, false);
    revision++;
    KeyValue kv =
        new KeyValue(key(lease), declared.encode(), revision, revision, 1, new LeaseId(lease));
    copy.put(kv);
    return kv;
  }

  private static Bytes key(long lease) {
    return JOB.instance(new LeaseId(lease));
  }

  private Instances instances() {
    return copy.read().instances();
  }

  private List<Long> leases() {
    return instances().stream().map(one -> one.lease().value()).toList();
  }

  private void countDecodings() {
    instances().stream().forEach(one -> decodings.add(one.declared()));
  }
}
