package io.cornerstone.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.MvccStore;
import java.lang.reflect.Proxy;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ShortReadTest {
  private static final RangeRequest RANGE =
      RangeRequest.newBuilder().setKey(bytes("a/")).setRangeEnd(bytes("a0")).setLimit(1).build();

  private final HeapEngine heap = new HeapEngine();
  private boolean isInMemory = true;
  private final Applier applier =
      Applier.open(
          (Engine)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Engine.class},
                  (proxy, method, arguments) ->
                      method.getName().equals("storedInMemory") && !isInMemory
                          ? null
                          : method.invoke(heap, arguments)));
  private final MvccStore store = applier.store();

  @Test
  void aRangeOfFewKeysIsShortUnlessAValueIsOnTheDisk() {
    put(64);
    assertThat(isShort(RANGE)).isTrue();
    isInMemory = false;
    assertThat(isShort(RANGE)).isFalse();
    RangeRequest single = RangeRequest.newBuilder().setKey(bytes("a/0")).build();
    assertThat(isShort(single)).isFalse();
  }

  @Test
  void aRangeOfManyKeysIsLongWithALimitAndAfterTheirDeletion() {
    put(ShortRead.STEPS_MAX);
    assertThat(isShort(RANGE)).isFalse();
    MvccStore.WriteTxn txn = store.write();
    txn.delete(RANGE.getKey(), RANGE.getRangeEnd());
    txn.commit();
    assertThat(isShort(RANGE)).isFalse();
  }

  @Test
  void theComparesAndRangesOfATransactionShareTheLimit() {
    put(ShortRead.STEPS_MAX / 3);
    RequestOp read = RequestOp.newBuilder().setRequestRange(RANGE).build();
    TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(read).addSuccess(read);
    assertThat(isShort(txn.build())).isTrue();
    txn.addCompare(
        Compare.newBuilder()
            .setResult(Compare.CompareResult.GREATER)
            .setKey(RANGE.getKey())
            .setRangeEnd(RANGE.getRangeEnd()));
    assertThat(isShort(txn.build())).isFalse();
  }

  @Test
  void manyOperationsAreLongEvenWithoutKeys() {
    RequestOp read = RequestOp.newBuilder().setRequestRange(RANGE).build();
    TxnRequest txn = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(1000, read)).build();
    assertThat(isShort(txn)).isFalse();
  }

  @Test
  void aCompareOfAValueOnTheDiskIsLong() {
    put(1);
    Compare.Builder compare = Compare.newBuilder().setKey(bytes("a/0"));
    isInMemory = false;
    assertThat(isShort(TxnRequest.newBuilder().addCompare(compare).build())).isTrue();
    compare.setTarget(Compare.CompareTarget.VALUE);
    assertThat(isShort(TxnRequest.newBuilder().addCompare(compare).build())).isFalse();
  }

  @Test
  void keysWithoutValuesNeedTheDiskOnlyForOlderVersions() {
    put(1);
    put(1);
    isInMemory = false;
    RangeRequest.Builder keys = RANGE.toBuilder().setKeysOnly(true);
    assertThat(isShort(keys.build())).isTrue();
    assertThat(isShort(keys.setRevision(2).build())).isFalse();
  }

  @Test
  void comparedValuesCountAlthoughTheyAreNotReturned() {
    MvccStore.WriteTxn write = store.write();
    write.set(bytes("large"), ByteString.copyFrom(new byte[ShortRead.BYTES_MAX / 2]), 0);
    write.commit();
    Compare.Builder compare =
        Compare.newBuilder()
            .setKey(bytes("large"))
            .setTarget(Compare.CompareTarget.VALUE)
            .setResult(Compare.CompareResult.NOT_EQUAL);
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    assertThat(isShort(txn.addCompare(compare).build())).isTrue();
    assertThat(isShort(txn.addCompare(compare).build())).isFalse();
  }

  private boolean isShort(RangeRequest request) {
    return ShortRead.attempt(limit -> store.range(request, true, limit)).isPresent();
  }

  private boolean isShort(TxnRequest request) {
    return ShortRead.attempt(limit -> applier.readTxn(request, Identity.SERVER, limit)).isPresent();
  }

  private void put(int keys) {
    MvccStore.WriteTxn txn = store.write();
    for (int i = 0; i < keys; i++) {
      txn.set(bytes("a/" + i), bytes("value"), 0);
    }
    txn.commit();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
