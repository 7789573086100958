package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.queue.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StandInTest {
  private static final Instant DUE = Instant.parse("2030-01-01T02:00:00Z");
  private static final Op PUT = Op.put("a", "1");
  private static final Op DELETE = Op.delete("b");

  private final StandIn standIn = StandIn.create();

  @Test
  void aJobRecordsItsWritesAndCompletesOnce() throws Exception {
    JobRun run = standIn.jobRun(DUE);
    assertThat(run.write(PUT).put(0).prevKv()).isEmpty();
    assertThat(standIn.isComplete()).isFalse();

    run.complete(DELETE);

    assertThatThrownBy(() -> run.complete(PUT)).isInstanceOf(IllegalStateException.class);
    assertThat(standIn.writes()).containsExactly(PUT, DELETE);
    assertThat(standIn.isComplete()).isTrue();
    assertThat(run.scheduledAt()).isEqualTo(DUE);
    assertThat(run.hold().release()).isCompletedExceptionally();
  }

  @Test
  void allObjectsHaveTheTokenAndTheAttempt() {
    StandIn later = standIn.withAttempt(3).withFencingToken(7);
    TimerRun<String> timer = later.timerRun("order-1", "remind", DUE);

    assertThat(later.jobRun(DUE).attempt()).isEqualTo(3);
    assertThat(later.delivery("x").deliveries()).isEqualTo(3);
    assertThat(timer.attempt()).isEqualTo(3);
    assertThat(timer.key() + timer.payload()).isEqualTo("order-1remind");
    assertThat(timer.hold().fencingToken()).isEqualTo(7);
    assertThat(later.partitionHold().fencingToken()).isEqualTo(7);
    assertThatThrownBy(() -> standIn.withAttempt(0)).hasMessageContaining("from 1");
  }

  @Test
  void aPartitionKeepsItsCheckpointAndItsLimit() {
    PartitionHold hold = standIn.partitionHold();
    assertThat(hold.checkpoint()).isEmpty();

    hold.saveCheckpoint(Bytes.of("17"));

    assertThatThrownBy(() -> hold.saveCheckpoint(Bytes.of(new byte[20_000])))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(standIn.partitionHold().checkpoint()).contains(Bytes.of("17"));
  }

  @Test
  void theFirstSettlementOfAnItemCounts() {
    Delivery<String> item = standIn.delivery("order");
    item.ack(PUT).join();
    item.ack(DELETE).join();
    assertThat(standIn.writes()).containsExactly(PUT);
    assertThat(item.isHeld()).isFalse();

    StandIn other = StandIn.create();
    Delivery<String> failed = other.delivery("order");
    failed.fail(new IOException("expected by the test")).join();
    assertThatThrownBy(failed.ack(PUT)::join).hasCauseInstanceOf(HoldLostException.class);
    assertThat(other.isComplete()).isFalse();
  }

  @Test
  void aNackMayHaveANegativeDelay() {
    Delivery<String> item = standIn.delivery("order");
    item.nack(Duration.ofSeconds(-1)).join();
    assertThat(item.isHeld()).isFalse();
  }

  @Test
  void nothingIsWrittenAfterALoss() {
    CompletableFuture<LossCause> lost = standIn.hold().lost();

    standIn.lose();

    assertThat(lost).isCompletedWithValue(LossCause.SESSION_ENDED);
    assertThatThrownBy(() -> standIn.hold().write(PUT)).isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> standIn.jobRun(DUE).complete(PUT))
        .isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> standIn.partitionHold().saveCheckpoint(Bytes.of("1")))
        .isInstanceOf(HoldLostException.class);
    assertThat(standIn.writes()).isEmpty();
    assertThat(standIn.hold().compares()).isNotEmpty();
    assertThat(standIn.hold().release()).isCompletedWithValue(ReleaseOutcome.ALREADY_LOST);
  }

  @Test
  void aLossStopsWork() {
    CoordinatedHold hold = standIn.hold();
    CompletableFuture<String> running = new CompletableFuture<>();
    CompletableFuture<String> result = hold.callAsync(() -> running);

    assertThatThrownBy(() ->
            hold.call(() -> {
              standIn.lose();
              return new CompletableFuture<>().get();
            }))
        .isInstanceOf(HoldLostException.class)
        .hasCauseInstanceOf(InterruptedException.class);

    assertThat(running).isCancelled();
    assertThatThrownBy(result::join).hasCauseInstanceOf(HoldLostException.class);
  }

  @Test
  void aReleaseIsNoLoss() {
    CoordinatedHold hold = standIn.hold();
    hold.close();
    standIn.lose();

    assertThat(hold.isHeld()).isFalse();
    assertThat(hold.lost()).isNotDone();
  }

  @Test
  void refusesToInventTheResultOfARead() {
    assertThatThrownBy(() -> standIn.hold().write(PUT, Op.get("a")))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("@WithCluster");
    assertThat(standIn.writes()).isEmpty();
  }

  @Test
  void refusesToReportOnWorkThatHadAnotherStandIn() throws Exception {
    standIn.withAttempt(2).jobRun(DUE).complete(PUT);

    assertThatThrownBy(standIn::writes).hasMessageContaining("withAttempt");
    assertThatThrownBy(standIn::isComplete).hasMessageContaining("withAttempt");
  }
}
