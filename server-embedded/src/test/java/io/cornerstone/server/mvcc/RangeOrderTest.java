package io.cornerstone.server.mvcc;

import static io.cornerstone.server.mvcc.Ranges.bytes;
import static io.cornerstone.server.mvcc.Ranges.everything;
import static io.cornerstone.server.mvcc.Ranges.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RangeRequest.SortTarget;
import io.cornerstone.server.refusal.RefusedException;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The order of range results, and which ones a limit cuts off. */
final class RangeOrderTest {
  private final MvccStore store = MvccStore.open(new HeapEngine());

  private void put(String key, String value) {
    final MvccStore.WriteTxn txn = store.write();
    txn.set(bytes(key), bytes(value), 0);
    txn.commit();
  }

  private String keys(RangeRequest.Builder request) {
    return store.range(request.build()).kvs().stream()
        .map(kv -> kv.getKey().toStringUtf8())
        .collect(Collectors.joining(","));
  }

  /** As in etcd, which sorts one result more than the limit and then cuts one off. */
  @Test
  void aLimitWithoutAnOrderAppliesBeforeTheSort() {
    put("w37", "v");
    put("w14", "v");
    put("w20", "v");
    final RangeRequest.Builder request =
        range("w13", "x").setLimit(1).setSortTarget(SortTarget.CREATE);
    assertThat(keys(request)).isEqualTo("w14");
    assertThat(store.range(request.build()).more()).isTrue();
    assertThat(keys(request.setLimit(2))).isEqualTo("w37,w14");
    assertThat(keys(request.setLimit(1).setMinModRevision(1))).isEqualTo("w37");
    assertThat(keys(request.clearMinModRevision().setSortOrder(SortOrder.ASCEND))).isEqualTo("w37");
  }

  @Test
  void sortsByEveryTarget() {
    put("c", "x");
    put("a", "z");
    put("b", "y");
    put("a", "z");
    put("a", "z");
    put("b", "y");
    assertThat(keys(sorted(SortTarget.KEY, SortOrder.DESCEND))).isEqualTo("c,b,a");
    assertThat(keys(sorted(SortTarget.KEY, SortOrder.ASCEND))).isEqualTo("a,b,c");
    assertThat(keys(sorted(SortTarget.VERSION, SortOrder.NONE))).isEqualTo("c,b,a");
    assertThat(keys(sorted(SortTarget.CREATE, SortOrder.ASCEND))).isEqualTo("c,a,b");
    assertThat(keys(sorted(SortTarget.MOD, SortOrder.DESCEND))).isEqualTo("b,a,c");
    assertThat(keys(sorted(SortTarget.VALUE, SortOrder.ASCEND))).isEqualTo("c,b,a");
    assertThat(keys(sorted(SortTarget.VALUE, SortOrder.DESCEND).setLimit(1))).isEqualTo("a");
    assertThat(keys(sorted(SortTarget.VERSION, SortOrder.ASCEND).setRevision(5)))
        .isEqualTo("b,c,a");
  }

  private static RangeRequest.Builder sorted(SortTarget target, SortOrder order) {
    return everything().setSortTarget(target).setSortOrder(order);
  }

  @Test
  void unknownSortOptionsAreRefused() {
    assertInvalid(() -> store.range(everything().setSortOrderValue(9).build()));
    assertInvalid(() -> store.range(everything().setSortTargetValue(9).build()));
  }

  private static void assertInvalid(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> assertThat(e.error()).isEqualTo(EtcdError.INVALID_SORT_OPTION));
  }
}
