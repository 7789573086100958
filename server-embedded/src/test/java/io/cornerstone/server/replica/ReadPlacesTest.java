package io.cornerstone.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.Compare;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RequestOp;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.request.PendingRead.Place;
import java.lang.reflect.Proxy;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ReadPlacesTest {
  private static final RangeRequest RANGE =
      RangeRequest.newBuilder().setKey(bytes("a/")).setRangeEnd(bytes("a0")).setLimit(1).build();

  private final HeapEngine heap = new HeapEngine();
  private boolean isInMemory = true;
  private final MvccStore store =
      MvccStore.open(
          (Engine)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Engine.class},
                  (proxy, method, arguments) ->
                      method.getName().equals("isInMemory")
                          ? isInMemory
                          : method.invoke(heap, arguments)));

  @Test
  void aRangeOfFewKeysIsShortUnlessAValueIsOnTheDisk() {
    put(64);
    assertThat(ReadPlaces.of(RANGE, store)).isEqualTo(Place.ANY);
    isInMemory = false;
    assertThat(ReadPlaces.of(RANGE, store)).isEqualTo(Place.READER);
    RangeRequest single = RangeRequest.newBuilder().setKey(bytes("a/0")).build();
    assertThat(ReadPlaces.of(single, store)).isEqualTo(Place.READER);
  }

  @Test
  void aRangeOfManyKeysIsLongWithALimitAndAfterTheirDeletion() {
    put(ReadPlaces.SHORT_KEYS_MAX);
    assertThat(ReadPlaces.of(RANGE, store)).isEqualTo(Place.READER);
    MvccStore.WriteTxn txn = store.write();
    txn.delete(RANGE.getKey(), RANGE.getRangeEnd());
    txn.commit();
    assertThat(ReadPlaces.of(RANGE, store)).isEqualTo(Place.READER);
  }

  @Test
  void theComparesAndBranchesOfATransactionShareTheLimit() {
    put(ReadPlaces.SHORT_KEYS_MAX / 3);
    RequestOp read = RequestOp.newBuilder().setRequestRange(RANGE).build();
    TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(read).addFailure(read);
    assertThat(ReadPlaces.of(txn.build(), store)).isEqualTo(Place.ANY);
    txn.addCompare(Compare.newBuilder().setKey(RANGE.getKey()).setRangeEnd(RANGE.getRangeEnd()));
    assertThat(ReadPlaces.of(txn.build(), store)).isEqualTo(Place.READER);
  }

  @Test
  void manyOperationsAreLongEvenWithoutKeys() {
    RequestOp read = RequestOp.newBuilder().setRequestRange(RANGE).build();
    TxnRequest txn = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(1000, read)).build();
    assertThat(ReadPlaces.of(txn, store)).isEqualTo(Place.READER);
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
