package io.cornerstone.recipes.queue.internal.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.queue.internal.line.LineView.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineViewTest {
  private static final Bytes FOLDER = Bytes.of("q/waiting/takers/");
  private static final int OWN = 100;
  private static final long READ = 200;

  /** The key of a consumer, whose number is also its lease and its create revision. */
  private static KeyValue consumer(int number) {
    LeaseId lease = new LeaseId(number);
    return new KeyValue(
        FOLDER.concat(Bytes.of(lease.hex() + "-1")), Bytes.EMPTY, number, number, 1, lease);
  }

  private static List<KeyValue> ahead(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> consumer(OWN - i)).toList();
  }

  private static LineView entered(List<KeyValue> read) {
    return LineView.atEntry(FOLDER, consumer(OWN).key(), OWN, read);
  }

  private static LineView movedUp(int rank) {
    List<KeyValue> read = new ArrayList<>(List.of(consumer(OWN)));
    read.addAll(ahead(rank));
    return LineView.later(FOLDER, consumer(OWN).key(), READ, read);
  }

  private static List<WatchEvent> leaves(int number, long revision) {
    return List.of(new WatchEvent.Delete(consumer(number).key(), revision, Optional.empty()));
  }

  private static List<WatchEvent> joins(int number) {
    return List.of(new WatchEvent.Put(consumer(number), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"0, FRONT", "15, FRONT", "16, FAR"})
  void theFirstSixteenEnterAtTheFront(int rank, Zone zone) {
    assertThat(entered(ahead(rank)).zone()).isEqualTo(zone);
  }

  @ParameterizedTest
  @CsvSource({"0, FRONT", "15, FRONT", "16, NEAR", "31, NEAR", "32, FAR"})
  void aConsumerThatMovesUpFollowsTheLineOnceItKnowsAllAhead(int rank, Zone zone) {
    assertThat(movedUp(rank).zone()).isEqualTo(zone);
  }

  @Test
  void aFarConsumerWatchesTheSixteenNearestKeys() {
    assertThat(movedUp(32).nearest()).isEqualTo(ahead(16).stream().map(KeyValue::key).toList());
  }

  @Test
  void onlyALaterDeletionAheadLowersTheRank() {
    LineView view = movedUp(16);
    view.apply(leaves(OWN + 1, READ + 1));
    view.apply(leaves(OWN - 1, READ)); // The key has had an earlier life.
    view.apply(leaves(OWN, READ));
    assertThat(view.zone()).isEqualTo(Zone.NEAR);
    assertThat(view.isRemoved()).isFalse();

    view.apply(leaves(OWN - 7, READ + 2));
    assertThat(view.zone()).isEqualTo(Zone.FRONT);
    assertThat(view.rank()).isEqualTo(15);
  }

  @Test
  void theLineIsCrowdedWhileItHasMoreThanSixteen() {
    LineView view = entered(ahead(14));
    view.apply(joins(OWN + 1));
    assertThat(view.isCrowded()).isFalse();
    view.apply(joins(OWN + 2));
    assertThat(view.isCrowded()).isTrue();
    view.apply(leaves(OWN + 1, READ));
    assertThat(view.isCrowded()).isFalse();
  }

  @Test
  void aConsumerNoticesThatItsKeyIsGone() {
    LineView view = entered(ahead(3));
    view.apply(leaves(OWN, READ));
    assertThat(view.isRemoved()).isTrue();
    assertThat(LineView.later(FOLDER, consumer(OWN).key(), READ, ahead(33)).isRemoved()).isTrue();
  }

  /** Consumers that took each other to be ahead could all wait behind the front for ever. */
  @Test
  void anEarlierLifeOfItsKeyThatARestoreHasBroughtBackIsNoPlace() {
    List<KeyValue> read = ahead(20);
    assertThat(LineView.later(FOLDER, read.get(17).key(), READ, read).isRemoved()).isTrue();
  }

  @Test
  void foreignKeysHaveNoRankAndAreNotEvicted() {
    KeyValue real = consumer(1);
    KeyValue withoutLease = new KeyValue(consumer(2).key(), Bytes.EMPTY, 2, 2, 1, LeaseId.NONE);
    KeyValue withValue = new KeyValue(consumer(3).key(), Bytes.of("data"), 3, 3, 1, new LeaseId(3));
    LineView view = entered(List.of(withValue, withoutLease, real));
    assertThat(view.rank()).isEqualTo(1);
    assertThat(view.evictions()).hasSize(1);
  }

  /** Keys of one session, just ahead of the own one. */
  private static List<KeyValue> ofSession(int lease, int count) {
    LeaseId id = new LeaseId(lease);
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> {
          Bytes key = FOLDER.concat(Bytes.of(id.hex() + "-" + (i + 1)));
          return new KeyValue(key, Bytes.EMPTY, OWN - i, OWN - i, 1, id);
        })
        .toList();
  }

  @Test
  void aConsumerBehindSixteenKeysOfOneOtherSessionWatchesTheQueue() {
    assertThat(entered(ofSession(7, 16)).watchesQueue()).isTrue();
    assertThat(entered(ofSession(OWN, 16)).watchesQueue()).isFalse();

    List<KeyValue> mixed = new ArrayList<>(ofSession(7, 15));
    mixed.add(consumer(1));
    assertThat(entered(mixed).watchesQueue()).isFalse();
  }

  @Test
  void aConsumerBehindOneSessionEvictsOnlyTheNearestKeys() {
    List<KeyValue> read = new ArrayList<>(List.of(consumer(OWN)));
    read.addAll(ofSession(7, 16));
    read.add(consumer(1));
    assertThat(LineView.later(FOLDER, consumer(OWN).key(), READ, read).evictions()).hasSize(16);
  }

  @Test
  void aConsumerAtTheFrontKnowsWhetherOthersAreBehindIt() {
    LineView view = entered(ahead(2));
    assertThat(view.hasOthersBehind()).isFalse();
    view.apply(joins(OWN + 1));
    assertThat(view.hasOthersBehind()).isTrue();
    view.apply(leaves(OWN + 1, READ));
    assertThat(view.hasOthersBehind()).isFalse();
    assertThat(movedUp(15).hasOthersBehind()).isTrue();
    assertThat(movedUp(16).hasOthersBehind()).isFalse();
  }

  @Test
  void onlyAConsumerAtTheFrontEvicts() {
    assertThat(movedUp(15).evictions()).hasSize(15);
    assertThat(movedUp(16).evictions()).isEmpty();
    assertThat(entered(ahead(16)).evictions()).isEmpty();
  }
}
