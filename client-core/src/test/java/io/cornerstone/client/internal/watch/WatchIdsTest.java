package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.wire.ByteStrings;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WatchIdsTest {
  private static final long NONE = -2;
  private static final KeyRange RANGE = KeyRange.prefix("a/");

  private final List<WatchRequest> sent = new ArrayList<>();
  private final WatchIds ids = new WatchIds(sent::add, new Random(TestSeeds.vary(1))::nextLong);

  @Test
  void sendsAllRequestsOnceTheServerHasKeptAnId() {
    create(1, RANGE);
    create(2, RANGE);
    ids.send(WatchWire.cancel(1));
    create(3, RANGE);
    assertThat(take()).containsExactly("create");

    assertThat(created(1)).isEqualTo(1);

    assertThat(lastRange()).isEqualTo(RANGE);
    assertThat(take()).containsExactly("create", "cancel 1", "create");
    assertThat(ids.isBlocked()).isFalse();
  }

  @Test
  void translatesTheIdsOfAServerThatChoosesThem() {
    create(7, RANGE);
    create(8, RANGE);
    assertThat(created(0)).isEqualTo(NONE);
    assertThat(take()).containsExactly("create", "cancel 0", "create");

    assertThat(created(1)).isEqualTo(7);
    assertThat(created(1)).as("repeated").isEqualTo(NONE);
    assertThat(take()).containsExactly("create");
    ids.send(WatchWire.cancel(8));
    assertThat(take()).isEmpty();
    assertThat(created(2)).isEqualTo(8);

    assertThat(take()).containsExactly("cancel 2");
    assertThat(List.of(eventsOf(0), eventsOf(1), eventsOf(2))).containsExactly(NONE, 7L, NONE);
  }

  @Test
  void keepsNothingOfAWatcherThatEndsWhileItWaits() {
    create(1, RANGE);
    create(2, RANGE);

    assertThat(ids.withdraw(1)).isFalse();
    assertThat(ids.withdraw(2)).isTrue();

    created(1);
    assertThat(take()).containsExactly("create");
  }

  @Test
  void aRejectionShowsNothingAboutTheIds() {
    create(1, RANGE);
    create(2, RANGE);
    create(3, RANGE);

    assertThat(rejected()).isEqualTo(1);

    assertThat(take()).containsExactly("create", "create");
  }

  @Test
  void givesEachWatcherAWiderRangeOfItsOwn() {
    create(1, RANGE);
    created(0);
    List<KeyRange> ranges = new ArrayList<>();
    long id = 1;
    for (KeyRange wanted : List.of(RANGE, RANGE, KeyRange.single("a/x"), KeyRange.all())) {
      created(id++);
      create(id, wanted);
      ranges.add(lastRange());
    }

    assertThat(ranges)
        .doesNotHaveDuplicates()
        .doesNotContain(RANGE, KeyRange.all())
        .allMatch(range -> range.contains(KeyRange.single("a/x").key()));
  }

  @Test
  void asksForTheExactRangeIfTheWiderOneIsForbidden() {
    create(1, RANGE);
    created(0);

    assertThat(rejected()).isEqualTo(NONE);
    assertThat(lastRange()).isEqualTo(RANGE);
    assertThat(rejected()).isEqualTo(1);
  }

  private void create(long id, KeyRange range) {
    ids.send(WatchWire.create(id, range, WatchOptions.DEFAULT, 0));
  }

  private long created(long id) {
    return receive(WatchResponse.newBuilder().setWatchId(id).setCreated(true));
  }

  private long rejected() {
    return receive(
        WatchResponse.newBuilder()
            .setWatchId(-1)
            .setCreated(true)
            .setCanceled(true)
            .setCancelReason(EtcdError.PERMISSION_DENIED.message()));
  }

  private long eventsOf(long id) {
    return receive(
        WatchResponse.newBuilder().setWatchId(id).addEvents(WatchMuxTest.event("a/", 5)));
  }

  /** The id with which the multiplexer gets the response. */
  private long receive(WatchResponse.Builder response) {
    WatchResponse passed = ids.receive(response.build());
    return passed == null ? NONE : passed.getWatchId();
  }

  private KeyRange lastRange() {
    WatchCreateRequest last = sent.getLast().getCreateRequest();
    return new KeyRange(ByteStrings.from(last.getKey()), ByteStrings.from(last.getRangeEnd()));
  }

  private List<String> take() {
    List<String> lines =
        sent.stream()
            .map(r ->
                r.hasCreateRequest() ? "create" : "cancel " + r.getCancelRequest().getWatchId())
            .toList();
    sent.clear();
    return lines;
  }
}
