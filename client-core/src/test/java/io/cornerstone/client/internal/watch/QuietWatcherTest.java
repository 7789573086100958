package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Progress moves a quiet watcher, but never past an event. */
class QuietWatcherTest {
  private static final long ALL = -1;

  private final MuxLog log = new MuxLog();
  private final WatchMux mux = new WatchMux(log);

  @BeforeEach
  void watchFromRevisionFive() {
    mux.streamOpened();
    add(1, 5);
    created(1, 20);
    log.take();
  }

  @ParameterizedTest
  @ValueSource(longs = {ALL, 1})
  void movesWithoutTellingTheListener(long watchId) {
    assertThat(mux.lookForQuietWatchers(20)).isTrue();
    mux.progressRequested();
    progress(watchId, 20);
    assertThat(mux.lookForQuietWatchers(20)).isFalse();
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 2 a from 21");
  }

  @Test
  void anOvertakenAnswerDoesNotMoveALaterWatcher() {
    mux.progressRequested();
    add(2, 5);
    created(2, 30);
    mux.progressRequested();
    progress(ALL, 30);
    assertThat(List.of(mux.next(1), mux.next(2))).containsExactly(31L, 5L);
    progress(ALL, 31);
    assertThat(mux.next(2)).isEqualTo(32);
  }

  @Test
  void aWatcherStaysWhileItIsPausedOrNotAccepted() {
    mux.progressRequested();
    mux.progressRequested();
    mux.pause(1);
    progress(ALL, 30);
    mux.resume(1);
    progress(ALL, 40);
    assertThat(mux.next(1)).isEqualTo(5);
  }

  @Test
  void aWatcherOfAFutureRevisionDoesNotGoBack() {
    add(2, 100);
    created(2, 20);
    mux.progressRequested();
    progress(ALL, 30);
    assertThat(mux.next(2)).isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource({
    "3.3.27,false",
    "3.4.30,false",
    "3.4.31,true",
    "3.5.12,false",
    "3.5.13,true",
    "3.6.0,true",
    "3.10.0-rc.1,true",
    "4.0.0,true",
    "unknown,false"
  })
  void asksOnlyVersionsThatAnswerInOrder(String version, boolean isSafe) {
    assertThat(ProgressRequests.areSafeOn(version)).isEqualTo(isSafe);
  }

  private void add(long id, long from) {
    mux.add(id, KeyRange.single(Bytes.of("a")), WatchOptions.DEFAULT, from);
  }

  private void created(long watchId, long revision) {
    mux.onResponse(response(watchId, revision).setCreated(true).build());
  }

  private void progress(long watchId, long revision) {
    mux.onResponse(response(watchId, revision).build());
  }

  private static WatchResponse.Builder response(long watchId, long revision) {
    return WatchResponse.newBuilder()
        .setWatchId(watchId)
        .setHeader(ResponseHeader.newBuilder().setRevision(revision));
  }
}
