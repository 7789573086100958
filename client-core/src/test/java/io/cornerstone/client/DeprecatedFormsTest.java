package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.kv.CompactOptions;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.stm.Isolation;
import io.cornerstone.client.stm.StmOptions;
import io.cornerstone.client.watch.ResyncOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The deprecated forms of values mean the same as their replacements. */
@SuppressWarnings("deprecation")
class DeprecatedFormsTest {
  private static final Duration SHORT = Duration.ofMillis(3);
  private static final Duration LONG = Duration.ofMillis(7);
  private static final Path FILE = Path.of("a.pem");

  @Test
  void constructorsOfOptionsEqualTheWithMethods() {
    assertThat(new CompactOptions(true)).isEqualTo(CompactOptions.DEFAULT.withPhysical());
    assertThat(new DeleteOptions(true)).isEqualTo(DeleteOptions.DEFAULT.withPrevKv());
    assertThat(new PutOptions(new LeaseId(7), false, true, false))
        .isEqualTo(PutOptions.DEFAULT.withLease(new LeaseId(7)).withIgnoreValue());
    assertThat(new ScanOptions(9, 4, true, false))
        .isEqualTo(ScanOptions.DEFAULT.withPageSize(9).withRevision(4).withKeysOnly());
    assertThat(new TlsFiles(FILE, null, null)).isEqualTo(TlsFiles.DEFAULT.withTrustedCa(FILE));
  }

  @Test
  void constructorsOfOptionsCheckTheirArguments() {
    Isolation isolation = StmOptions.DEFAULT.isolation();
    assertThatIllegalArgumentException().isThrownBy(() -> new ScanOptions(0, 0, false, false));
    assertThatIllegalArgumentException().isThrownBy(() -> new ResyncOptions(Set.of(), 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new TlsFiles(null, FILE, null));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new StmOptions(isolation, 0, SHORT, LONG));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new StmOptions(isolation, 1, LONG, SHORT));
  }

  @Test
  void resyncOptionsCopyTheKnownKeys() {
    Set<Bytes> keys = new HashSet<>(Set.of(Bytes.of("a")));
    ResyncOptions options = new ResyncOptions(keys, 5);
    keys.clear();
    assertThat(options.knownKeys()).containsExactly(Bytes.of("a"));
  }

  @Test
  void pausesAreTheBackoff() {
    StmOptions options = StmOptions.DEFAULT.withPauses(SHORT, LONG);
    assertThat(options).isEqualTo(StmOptions.DEFAULT.withBackoff(SHORT, LONG));
    assertThat(options.pauseFirst()).isEqualTo(SHORT);
    assertThat(options.pauseMax()).isEqualTo(LONG);
  }

  @Test
  void sortHasTargetAndOrder() {
    assertThat(GetOptions.DEFAULT.sort()).isEqualTo(GetOptions.Sort.DEFAULT);
    assertThat(GetOptions.DEFAULT.withSort(SortTarget.VALUE, SortOrder.DESCENDING).sort())
        .isEqualTo(new GetOptions.Sort(SortTarget.VALUE, SortOrder.DESCENDING));
  }

  @Test
  void suppliedExecutorIsNullByDefault() {
    Executor executor = Runnable::run;
    assertThat(ClientConfig.DEFAULT.suppliedExecutor()).isNull();
    assertThat(ClientConfig.DEFAULT.withCallbackExecutor(executor).suppliedExecutor())
        .isSameAs(executor);
  }
}
