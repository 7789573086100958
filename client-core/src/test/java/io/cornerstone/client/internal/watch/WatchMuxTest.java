package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class WatchMuxTest {
  private static final long BUDGET_BYTES = 1000; // Six events.

  private final MuxLog log = new MuxLog();
  private final JoinBudget budget = new JoinBudget(BUDGET_BYTES);
  private final WatchMux mux = new WatchMux(log, CompactionRule.KEEPS_DELETIONS, budget);

  @Test
  void sendsCreateRequestsWithoutWaitingAndReportsEachOnce() {
    add(1, "a", 0);
    add(2, "b", 7);
    assertThat(log.take()).isEmpty();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 1 a from 0", "create 2 b from 7");
    assertThat(mux.awaitsAnswer()).isTrue();
    created(1, 20);
    created(2, 21);
    assertThat(log.take()).containsExactly("w1 created at 20", "w2 created at 21");
    assertThat(mux.awaitsAnswer()).isFalse();
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 3 a from 21", "create 4 b from 7");
    created(3, 30);
    created(4, 30);
    assertThat(log.take()).isEmpty();
  }

  @Test
  void resumesAWatcherWithoutStartRevisionAfterItsCreation() {
    add(1, "a", 0);
    mux.streamOpened();
    created(1, 20);
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).last().isEqualTo("create 2 a from 21");
  }

  @Test
  void startsAtTheCurrentRevisionIfNoServerAcceptedTheWatcher() {
    add(1, "a", 0);
    mux.streamOpened();
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 1 a from 0", "create 2 a from 0");
  }

  @Test
  void resumesAfterTheLastEventAndDropsRepeatedOnes() {
    open("a", 5);
    events(1, false, 5, 5, 8);
    assertThat(log.take()).containsExactly("w1 events [5, 5, 8]");
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 2 a from 9");
    created(2, 20);
    events(2, false, 7, 8, 9, 12);
    events(2, false, 9, 12);
    assertThat(log.take()).containsExactly("w1 events [9, 12]");
    assertThat(mux.next(1)).isEqualTo(13);
  }

  @Test
  void asksForFragmentsOnceARevisionIsTooLarge() {
    open("a", 5);
    cancelAsTooLarge(1, 9);
    assertThat(log.take()).containsExactly("create 2 a from 9 in fragments");
    created(2, 20);
    events(2, true, 9, 9);
    events(2, false, 9);
    assertThat(log.take()).containsExactly("w1 events [9, 9, 9]");
  }

  @Test
  void endsIfFragmentsDoNotHelp() {
    open("a", 5);
    cancelAsTooLarge(1, 9);
    created(2, 20);
    cancelAsTooLarge(2, 9);
    assertThat(log.take()).hasSize(2).last().asString().contains("Refused", "revision 9 exceeds");
  }

  @Test
  void endsIfFragmentsWouldFillTheHeap() {
    open("a", 5);
    events(1, true, 9, 9, 9, 9);
    events(1, true, 9, 9, 9, 9);
    events(1, false, 9);
    assertThat(log.take()).hasSize(2).first().isEqualTo("cancel 1");
    assertThat((WatchEnd.Refused) log.ends.get(0))
        .matches(WatchEnd.Refused::isRevisionTooLarge)
        .matches(end -> end.reason().startsWith("revision 9 exceeds the 1000 bytes"));
  }

  @Test
  void pausesWhileOthersHoldTheBudget() {
    JoinBudget.Claim other = budget.claim();
    other.resize(BUDGET_BYTES);
    open("a", 5);
    events(1, true, 9, 9);
    assertThat(log.take()).containsExactly("cancel 1", "w1 postponed");

    other.release();
    mux.resume(1);
    created(2, 20);
    events(2, true, 9, 9);
    events(2, false, 9);
    assertThat(log.take()).containsExactly("create 2 a from 5", "w1 events [9, 9, 9]");
  }

  @Test
  void fragmentsMayHelpWhileAnyWatcherLacksThem() {
    open("a", 5);
    mux.askForFragments();
    assertThat(mux.hasAskedForFragments()).isTrue();
    add(2, "b", 5);
    assertThat(mux.hasAskedForFragments()).isFalse();
  }

  @Test
  void releasesFragmentsHoweverTheyEnd() {
    List<Consumer<WatchMuxTest>> endings =
        List.of(
            test -> test.events(1, false, 9),
            test -> test.cancelAsTooLarge(1, 9),
            test -> test.mux.pause(1),
            test -> test.mux.close(1),
            test -> test.mux.streamLost(),
            test -> test.mux.closeAll());
    for (Consumer<WatchMuxTest> ending : endings) {
      WatchMuxTest test = new WatchMuxTest();
      test.open("a", 5);
      test.events(1, true, 9);
      assertThat(test.budget.claim().resize(BUDGET_BYTES)).isFalse();
      ending.accept(test);
      assertThat(test.budget.claim().resize(BUDGET_BYTES)).isTrue();
    }
  }

  private void cancelAsTooLarge(long wireId, long revision) {
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(wireId)
            .setCanceled(true)
            .setCancelReason("etcdserver: revision " + revision + " exceeds 30000 events")
            .build());
  }

  @Test
  void resumesAfterTheLastProgressNotification() {
    open("a", 5);
    events(1, false, 6);
    progress(1, 40);
    assertThat(log.take()).containsExactly("w1 events [6]", "w1 progress 40");
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 2 a from 41");
  }

  @Test
  void ignoresProgressBelowTheNextRevision() {
    open("a", 100);
    progress(1, 40);
    assertThat(log.take()).isEmpty();
    assertThat(mux.next(1)).isEqualTo(100);
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(-1)
            .setHeader(ResponseHeader.newBuilder().setRevision(500))
            .build());
    assertThat(mux.next(1)).isEqualTo(100);
  }

  @Test
  void joinsFragmentsAndDropsThemWithTheStream() {
    open("a", 5);
    events(1, true, 5, 6);
    events(1, true, 6);
    assertThat(log.take()).isEmpty();
    assertThat(mux.next(1)).isEqualTo(5);
    events(1, false, 7);
    assertThat(log.take()).containsExactly("w1 events [5, 6, 6, 7]");
    events(1, true, 8);
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 2 a from 8");
    created(2, 9);
    events(2, false, 8, 8);
    assertThat(log.take()).containsExactly("w1 events [8, 8]");
  }

  @Test
  void endsAWatcherAtACompactedRevisionAndFreesItAtTheServer() {
    open("a", 5);
    mux.onResponse(
        WatchResponse.newBuilder().setWatchId(1).setCanceled(true).setCompactRevision(30).build());
    assertThat(log.take())
        .containsExactly("cancel 1", "w1 Compacted[nextRevision=5, compactRevision=30]");
    assertThat(mux.isEmpty()).isTrue();
  }

  @Test
  void matchesARejectionToTheOldestCreateRequest() {
    mux.streamOpened();
    add(1, "a", 0);
    add(2, "b", 0);
    add(3, "c", 0);
    log.take();
    created(1, 10);
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(-1)
            .setCreated(true)
            .setCanceled(true)
            .setCancelReason(
                "rpc error: code = PermissionDenied desc = etcdserver: permission denied")
            .build());
    created(3, 11);
    assertThat(log.take())
        .containsExactly(
            "w1 created at 10",
            "w2 Refused[reason=rpc error: code = PermissionDenied desc = etcdserver: permission"
                + " denied, error=Optional[PERMISSION_DENIED]]",
            "w3 created at 11");
  }

  @Test
  void matchesRejectionsAfterAWatcherWasClosedEarly() {
    mux.streamOpened();
    add(1, "a", 0);
    add(2, "b", 0);
    mux.close(1);
    assertThat(log.take())
        .containsExactly("create 1 a from 0", "create 2 b from 0", "cancel 1", "w1 Closed[]");
    created(1, 10);
    created(2, 10);
    events(1, false, 11);
    assertThat(log.take()).containsExactly("w2 created at 10");
  }

  @Test
  void resumesAPausedWatcherAtItsNextRevision() {
    open("a", 5);
    events(1, false, 6);
    mux.pause(1);
    events(1, false, 7); // This response was already on its way.
    assertThat(log.take()).containsExactly("w1 events [6]", "cancel 1");
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).isEmpty();
    mux.resume(1);
    assertThat(log.take()).containsExactly("create 2 a from 7");
    created(2, 9);
    events(2, false, 7, 8);
    assertThat(log.take()).containsExactly("w1 events [7, 8]");
  }

  @Test
  void replacesTheStreamAfterACancellationWithoutAReason() {
    open("a", 5);
    mux.onResponse(WatchResponse.newBuilder().setWatchId(1).setCanceled(true).build());
    assertThat(log.take()).containsExactly("restart");
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.take()).containsExactly("create 2 a from 5");
  }

  @Test
  void reportsALostConnectionOnceAndItsReplacement() {
    open("a", 5);
    mux.streamLost();
    mux.streamOpened();
    mux.streamLost();
    mux.streamOpened();
    assertThat(log.connections).containsExactly("w1 false");
    created(3, 20);
    assertThat(log.connections).containsExactly("w1 false", "w1 true");
  }

  @Test
  void reportsAReplacedStreamAsLostOnlyIfTheNextOneFails() {
    open("a", 5);
    mux.streamReplaced();
    mux.streamOpened();
    created(2, 20);
    assertThat(log.connections).isEmpty();
    mux.streamReplaced();
    mux.streamOpened();
    mux.streamLost();
    assertThat(log.connections).containsExactly("w1 false");
  }

  @Test
  void dropsEventsOutsideTheRange() {
    open("a", 5);
    WatchResponse.Builder response = WatchResponse.newBuilder().setWatchId(1);
    mux.onResponse(response.addEvents(event("b", 9)).build());
    mux.onResponse(
        response.clearEvents().addEvents(event("a", 6)).addEvents(event("b", 7)).build());
    assertThat(log.take()).containsExactly("w1 events [6]");
  }

  @Test
  void replacesTheStreamIfAWatcherGetsNoRevisionToStartAt() {
    mux.streamOpened();
    add(1, "a", 0);
    created(1, 0);
    assertThat(log.take()).containsExactly("create 1 a from 0", "cancel 1", "restart");
  }

  @Test
  void keepsAWatcherThatAProxyRejectsForLackOfAMember() {
    for (String reason :
        List.of("etcdserver: no leader", "rpc error: code = Unavailable desc = connection error")) {
      WatchMuxTest test = new WatchMuxTest();
      test.mux.streamOpened();
      test.add(1, "a", 0);
      WatchResponse.Builder rejection = WatchResponse.newBuilder().setWatchId(-1).setCreated(true);
      test.mux.onResponse(rejection.setCanceled(true).setCancelReason(reason).build());
      assertThat(test.log.take()).containsExactly("create 1 a from 0", "restart");
    }
  }

  @Test
  void endsAllWatchers() {
    open("a", 5);
    add(2, "b", 0);
    log.take();
    mux.closeAll();
    assertThat(log.take()).containsExactly("w1 Closed[]", "w2 Closed[]");
    assertThat(mux.isEmpty()).isTrue();
  }

  private void open(String key, long from) {
    mux.streamOpened();
    add(1, key, from);
    created(1, 20);
    log.take();
  }

  private void add(long id, String key, long from) {
    mux.add(id, KeyRange.single(Bytes.of(key)), WatchOptions.DEFAULT.withProgressNotify(), from);
  }

  private void created(long wireId, long revision) {
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(wireId)
            .setCreated(true)
            .setHeader(ResponseHeader.newBuilder().setRevision(revision))
            .build());
  }

  private void progress(long wireId, long revision) {
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(wireId)
            .setHeader(ResponseHeader.newBuilder().setRevision(revision))
            .build());
  }

  private void events(long wireId, boolean fragment, long... revisions) {
    WatchResponse.Builder response =
        WatchResponse.newBuilder().setWatchId(wireId).setFragment(fragment);
    for (long revision : revisions) {
      response.addEvents(event("a", revision));
    }
    mux.onResponse(response.build());
  }

  static Event event(String key, long revision) {
    return Event.newBuilder()
        .setKv(
            KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setModRevision(revision)
                .setVersion(1))
        .build();
  }
}
