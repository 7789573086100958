package io.cornerstone.recipes.internal.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.maintenance.StatusResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaWarningTest {
  private static final long MIB = 1 << 20;

  private static String warning(long size, long inUse, long quota, boolean isNeverCompacted) {
    StatusResult.Storage storage =
        new StatusResult.Storage(size * MIB, inUse * MIB, quota * MIB, "");
    return QuotaWarning.of(storage, 778_899, isNeverCompacted).orElse("");
  }

  @Test
  void aStoreWithoutCompactionIsWarnedOfEarly() {
    assertThat(QuotaWarning.of(new StatusResult.Storage(49, 49, 100, ""), 99_999, true)).isEmpty();
    assertThat(warning(1, 1, 100, true))
        .contains("more than 770000 revisions", "withHistoryRetention", "history-retention");
    assertThat(warning(50, 50, 100, true))
        .contains(
            "50%", "never been compacted", "--auto-compaction-retention", "compaction 770000");
    assertThat(warning(74, 74, 100, false)).isEmpty();
  }

  @Test
  void eachWarningSaysWhatBothServersDoAtTheQuota() {
    assertThat(List.of(warning(1, 1, 100, true), warning(80, 80, 100, false)))
        .allSatisfy(text -> assertThat(text).contains("by itself", "etcd waits"));
  }

  @Test
  void theRemedyFitsTheCause() {
    assertThat(warning(80, 10, 100, false)).contains("defrag").doesNotContain("compaction");
    assertThat(warning(80, 80, 100, false)).contains("--quota-backend-bytes");
  }

  @Test
  void anUnreportedQuotaIsTheDefaultUnlessTheSizeDisprovesIt() {
    assertThat(warning(1536, 1536, 0, true)).contains("75% of the default quota");
    assertThat(warning(4096, 4096, 0, false)).isEmpty();
    assertThat(warning(4096, 4096, 0, true)).contains("4096 MiB", "never").doesNotContain("%");
    assertThat(warning(1536, 1536, -1, true)).doesNotContain("quota");
    assertThat(warning(1536, 1536, -1, false)).isEmpty();
  }
}
