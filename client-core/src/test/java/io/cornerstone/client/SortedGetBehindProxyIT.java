package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** etcd's proxy drops an ascending order of keys, so the member names a shorter request. */
@Timeout(60)
class SortedGetBehindProxyIT {
  @Test
  void anOversizedWriteIsRefused() {
    try (FakeEtcd proxy = new FakeEtcd();
        Client client = Client.connect(proxy.endpoint())) {
      proxy.onTxn =
          (request, answer) -> {
            TxnRequest.Builder forwarded = request.toBuilder();
            RangeRequest.Builder get = forwarded.getSuccessBuilder(1).getRequestRangeBuilder();
            get.clearSortOrder();
            int bytes = forwarded.build().getSerializedSize();
            String text = "grpc: received message larger than max (" + bytes + " vs. 2)";
            answer.onError(Status.RESOURCE_EXHAUSTED.withDescription(text).asException());
          };
      GetOptions byKey =
          GetOptions.DEFAULT.withSort(GetOptions.SortTarget.KEY, GetOptions.SortOrder.ASCENDING);

      var write = client.txn().then(Op.put("k", "v"), Op.get(KeyRange.prefix("k"), byKey)).commit();

      assertThatThrownBy(write::join).hasCauseExactlyInstanceOf(EtcdException.class);
    }
  }
}
