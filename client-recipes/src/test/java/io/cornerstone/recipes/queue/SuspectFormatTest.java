package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored forms of {@link DeliveryCount} and {@link StuckRun}. */
class SuspectFormatTest {
  private static final String ID = "7fffffff-0000000000000003-694d9b6a1c2e3f05-1-00-p19b5c0f1a20";

  @ParameterizedTest
  @CsvSource({"0,0,0,01", "10,10,0,011", "01,1,1,002", "000,0,2,0001", "00099,99,3,000100"})
  void leadingZerosCountTheUnreportedDeliveries(
      String stored, long deliveries, int unreported, String claimed) {
    DeliveryCount count = DeliveryCount.of(Bytes.of(stored));

    assertThat(count).isEqualTo(new DeliveryCount(deliveries, unreported));
    assertThat(count.encode().utf8()).isEqualTo(stored);
    assertThat(count.claimed().encode().utf8()).isEqualTo(claimed);
  }

  @Test
  void theKeysOfVersion1AreRead() throws IOException {
    Properties keys = new Properties();
    try (InputStream in = getClass().getResourceAsStream("suspects-v1.properties")) {
      keys.load(in);
    }
    StuckRun stuck = new StuckRun(ID, "shop-1", Instant.parse("2030-01-01T12:00:00Z"), 2);
    assertThat(keys).containsEntry(new QueueKeys("q").stuck(ID, 9).utf8(), stuck.encode().utf8());
    assertThat(StuckRun.decode(stuck.encode())).contains(stuck);
    QueueRig.run(rig -> {
      keys.forEach((key, value) -> rig.await(rig.client.kv().put("" + key, "" + value)));
      assertThat(rig.await(rig.client.kv().get(KeyRange.prefix("q/"))).kvs())
          .hasSize(3)
          .allMatch(QueueKeys::isOfAnyQueue);

      TakenItem<String> item = (TakenItem<String>) rig.await(rig.queue.take());
      assertThat(item.deliveries()).isEqualTo(5);
      assertThat(item.countBefore().isSuspect(delivery -> false)).isTrue();
    });
  }
}
