package io.cornerstone.recipes.queue.internal.line;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEvent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeadSilenceTest {
  private static final Optional<KeyValue> HEAD = Optional.of(keyOfSession(1));
  private static final Optional<KeyValue> NEXT = Optional.of(keyOfSession(2));

  private final HeadSilence silence = new HeadSilence();

  private static KeyValue keyOfSession(int lease) {
    return new KeyValue(Bytes.of("key " + lease), Bytes.EMPTY, 1, 1, 1, new LeaseId(lease));
  }

  private static List<WatchEvent> claimOfSession(int lease) {
    return List.of(new WatchEvent.Put(keyOfSession(lease), Optional.empty()));
  }

  private void itemIsFree(long fromMillis, long untilMillis) {
    silence.look(HEAD, true, fromMillis);
    silence.look(HEAD, false, untilMillis);
  }

  @Test
  void onlyTheWaitsOfFreeItemsAddUp() {
    itemIsFree(1_000, 1_100);
    itemIsFree(2_000, 2_030);
    silence.look(HEAD, true, 3_000);
    silence.pause();
    silence.look(HEAD, false, 4_000);
    assertThat(silence.millisOf(HEAD)).isEqualTo(130);
  }

  @Test
  void onlyAClaimOfTheHeadEndsItsSilence() {
    itemIsFree(1_000, 1_100);
    silence.changed(claimOfSession(2));
    assertThat(silence.millisOf(HEAD)).isEqualTo(100);

    silence.look(HEAD, true, 2_000);
    silence.changed(claimOfSession(1));
    silence.look(HEAD, false, 2_010);
    assertThat(silence.millisOf(HEAD)).isZero();
  }

  @Test
  void theNextHeadInheritsNothing() {
    itemIsFree(1_000, 1_100);
    assertThat(silence.millisOf(NEXT)).isZero();
    silence.look(NEXT, true, 2_000);
    assertThat(silence.millisOf(NEXT)).isZero();
  }
}
