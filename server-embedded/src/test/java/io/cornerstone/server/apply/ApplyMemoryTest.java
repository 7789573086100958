package io.cornerstone.server.apply;

import static io.cornerstone.server.mvcc.Ranges.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.raft.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ApplyMemoryTest {
  private static final int KEYS = 12_000;
  private static final DeleteRangeRequest.Builder DELETE_ALL =
      DeleteRangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).setPrevKv(true);

  private static Applier filled(HeapEngine engine) {
    final Applier applier = Applier.open(engine);
    final MvccStore.WriteTxn txn = applier.store().write();
    for (int i = 0; i < KEYS; i++) {
      txn.set(bytes("k" + (100_000 + i)), bytes(i == KEYS - 1 ? "last" : "v"), 0);
    }
    assertThat(txn.commit().size()).isEqualTo(KEYS);
    return applier;
  }

  private static Outcome apply(Applier to, CommandKind kind, Message.Builder request, long limit) {
    final LogPosition next = new LogPosition(1, to.applied().index() + 1);
    return to.apply(next, Requests.command(kind, request), limit);
  }

  @Test
  void theLimitOfTheResponseChangesNeitherStateNorEvents() {
    final Applier roomy = filled(new HeapEngine());
    final Applier tight = filled(new HeapEngine());
    final Applier follower = filled(new HeapEngine());
    final Outcome whole = apply(roomy, CommandKind.DELETE_RANGE, DELETE_ALL, 1 << 30);
    final Outcome dropped = apply(tight, CommandKind.DELETE_RANGE, DELETE_ALL, 1000);
    final Outcome unasked = apply(follower, CommandKind.DELETE_RANGE, DELETE_ALL, -1);

    assertThat(dropped).isEqualTo(new Outcome(null, null, 3, whole.events()));
    assertThat(unasked.response())
        .isEqualTo(DeleteRangeResponse.newBuilder().setDeleted(KEYS).build());
    assertThat(whole.events().get(KEYS - 1).getKv().getKey()).isEqualTo(bytes("k111999"));
    assertThat(tight.store().hash(0))
        .isEqualTo(roomy.store().hash(0))
        .isEqualTo(follower.store().hash(0));
  }

  @Test
  void aTransactionWithoutACallerChangesTheSameAndRecordsOnlyTheKindsOfItsOperations() {
    final TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addSuccessBuilder().setRequestPut(Requests.put("a", "1").setPrevKv(true));
    txn.addSuccessBuilder().getRequestRangeBuilder().setKey(bytes("a"));
    txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(bytes("k100000"));
    final Applier asked = filled(new HeapEngine());
    final Applier other = filled(new HeapEngine());

    final Outcome whole = apply(asked, CommandKind.TXN, txn, 1 << 30);
    final Outcome unasked = apply(other, CommandKind.TXN, txn, -1);

    final TxnResponse.Builder kinds = TxnResponse.newBuilder().setSucceeded(true);
    kinds.addResponsesBuilder().getResponsePutBuilder();
    kinds.addResponsesBuilder().getResponseRangeBuilder();
    kinds.addResponsesBuilder().getResponseDeleteRangeBuilder();
    assertThat(unasked).isEqualTo(new Outcome(kinds.build(), null, 3, whole.events()));
    assertThat(other.store().hash(0)).isEqualTo(asked.store().hash(0));
  }

  @Test
  void theRangesOfATransactionShareOneLimit() {
    final Applier applier = filled(new HeapEngine());
    final RequestOp.Builder get =
        RequestOp.newBuilder()
            .setRequestRange(
                RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).setLimit(100));
    final TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(get);
    assertThat(apply(applier, CommandKind.TXN, txn, 30_000).response()).isNotNull();

    txn.addSuccess(get)
        .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DELETE_ALL.build()));
    assertThat(apply(applier, CommandKind.TXN, txn, 30_000).response()).isNull();
    assertThat(applier.store().keys()).isZero();
  }

  @Test
  void aCompareReachesTheLastPageOfItsRange() {
    final Compare.Builder allAreV =
        Compare.newBuilder()
            .setKey(bytes("k"))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(bytes("v"));
    final Applier applier = filled(new HeapEngine());
    assertThat(holds(applier, allAreV.setRangeEnd(bytes("k111999")))).isTrue();
    assertThat(holds(applier, allAreV.setRangeEnd(bytes("l")))).isFalse();
  }

  @Test
  void aCompactionAtTheRevisionOfADeletionFreesTheIndexAndKeepsItsEvents() {
    final HeapEngine engine = new HeapEngine();
    final Applier applier = filled(engine);
    final long revision = apply(applier, CommandKind.DELETE_RANGE, DELETE_ALL, -1).revision();
    applier.store().compact(revision);
    assertThat(applier.store().compactStep(10 * KEYS)).isFalse();
    for (MvccStore store : List.of(applier.store(), MvccStore.open(engine))) {
      assertThat(store.indexBytes()).isZero();
      final List<Object> events = new ArrayList<>();
      assertThat(store.history(revision, revision, 1, events::add)).isEqualTo(revision);
      assertThat(events).hasSize(KEYS);
    }
  }

  @Test
  void aListOfLeasesReportsItsSizeFirst() {
    final Applier applier = Applier.open(new HeapEngine());
    apply(applier, CommandKind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(1).setTTL(9), -1);
    final List<Long> taken = new ArrayList<>();
    assertThat(applier.leases(Identity.SERVER, taken::add)).containsExactly(1L);
    assertThat(taken).containsExactly(64L);
  }

  @Test
  void aLeaseWithoutKeysCountsInTheIndexUntilItIsRevoked() {
    final HeapEngine engine = new HeapEngine();
    final Applier applier = Applier.open(engine);
    apply(applier, CommandKind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(1).setTTL(9), -1);
    applier.commit();
    assertThat(applier.indexBytes()).isEqualTo(160).isEqualTo(Applier.open(engine).indexBytes());
    apply(applier, CommandKind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(1), -1);
    assertThat(applier.indexBytes()).isZero();
  }

  private static boolean holds(Applier applier, Compare.Builder compare) {
    final Outcome outcome =
        apply(applier, CommandKind.TXN, TxnRequest.newBuilder().addCompare(compare), 0);
    return ((TxnResponse) Objects.requireNonNull(outcome.response())).getSucceeded();
  }

  @Test
  void aDeletionNeedsNoMoreOfTheIndexAndACompactionReturnsIt() {
    final HeapEngine engine = new HeapEngine();
    final Applier applier = filled(engine);
    final long full = KEYS * MvccStore.indexBytesPerKey(7);
    assertThat(applier.indexBytes()).isEqualTo(full);
    apply(applier, CommandKind.DELETE_RANGE, DELETE_ALL, -1);
    assertThat(applier.indexBytes()).isEqualTo(full).isEqualTo(MvccStore.open(engine).indexBytes());

    apply(applier, CommandKind.PUT, Requests.put("a", "1"), -1);
    applier.store().compact(4);
    assertThat(applier.store().compactStep(10 * KEYS)).isFalse();
    assertThat(applier.indexBytes()).isEqualTo(MvccStore.indexBytesPerKey(1));
  }
}
