package io.cornerstone.server.rpc.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.rpc.budget.ResponseBudget.Claim;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ResponseBudgetTest {
  private static final int ALL = 400;
  private static final int SHARE = ALL / 4;

  private final ResponseBudget budget = new ResponseBudget(() -> ALL);
  private final EmbeddedChannel client = connect();
  private final List<String> sent = new ArrayList<>();

  @Test
  void readsBeyondTheShareWaitInOrderAndDelayNoOtherConnection() {
    Claim first = read(client, SHARE, "first");
    read(client, SHARE, "cancelled").end();
    read(client, SHARE, "second");
    read(client, SHARE, "third");
    read(connect(), SHARE, "other");

    first.end();

    assertThat(sent).containsExactly("first", "other", "second");
  }

  @Test
  void pausedStreamDoesNotBlockTheReadsOfItsConnection() {
    assertThat(budget.open(client, false).reserveOrClose(SHARE)).isTrue();
    read(client, 1, "read");

    assertThat(sent).containsExactly("read");
  }

  @Test
  void connectionsTakeTurnsWhenTheBudgetIsFull() {
    Claim huge = read(connect(), 10 * ALL, "huge");
    read(client, 1, "first");
    read(client, 1, "second");
    read(connect(), 1, "other");
    advanceSeconds(client, 100);
    assertThat(sent).containsExactly("huge");

    huge.end();

    assertThat(sent).containsExactly("huge", "first", "other", "second");
  }

  @Test
  void slowClientStaysConnectedWhileThereIsRoom() {
    read(client, ALL - 1, "slow");
    advanceSeconds(client, 100);

    assertThat(client.isOpen()).isTrue();
  }

  @Test
  void overdueConnectionIsClosedAndTheNewestIsAdmittedFirst() {
    Claim unread = read(client, ALL, "unread");
    read(connect(), ALL, "older");
    read(connect(), ALL, "newest");
    advanceSeconds(client, ResponseBudget.GRACE_SECONDS);
    assertThat(client.isOpen()).isTrue();

    advanceSeconds(client, 1);
    unread.end();

    assertThat(client.isOpen()).isFalse();
    assertThat(sent).containsExactly("unread", "newest");
  }

  @Test
  void responseGetsTimeForLaterOnesThatShareItsConnection() {
    ResponseBudget large = new ResponseBudget(() -> 100 << 20);
    assertThat(large.open(client, true).reserveOrWait(1 << 20, () -> {})).isTrue();
    Claim later = large.open(client, true);
    assertThat(later.reserveOrWait(19 << 20, () -> {})).isTrue();
    assertThat(large.open(connect(), true).reserveOrClose(100 << 20)).isTrue();

    advanceSeconds(client, 19);
    later.end();
    advanceSeconds(client, ResponseBudget.GRACE_SECONDS + 1);
    assertThat(client.isOpen()).isTrue();

    advanceSeconds(client, 1);
    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void responsesThatCannotWaitMayUseTwiceTheBudget() {
    assertThat(budget.open(connect(), true).reserveOrClose(ALL)).isTrue();
    assertThat(budget.open(connect(), true).reserveOrClose(ALL)).isTrue();

    assertThat(budget.open(client, true).reserveOrClose(1)).isFalse();
    client.runPendingTasks();
    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void endedCallReservesNothing() {
    Claim ended = budget.open(client, true);
    ended.end();

    assertThat(ended.reserveOrClose(1)).isFalse();
    assertThat(ended.reserveOrWait(1, () -> {})).isFalse();
  }

  private Claim read(EmbeddedChannel channel, int bytes, String name) {
    Claim claim = budget.open(channel, true);
    if (claim.reserveOrWait(bytes, () -> sent.add(name))) {
      sent.add(name);
    }
    return claim;
  }

  static EmbeddedChannel connect() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    return channel;
  }

  static void advanceSeconds(EmbeddedChannel channel, int seconds) {
    for (int i = 0; i < seconds; i++) {
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
      channel.runScheduledPendingTasks();
      channel.runPendingTasks();
    }
  }
}
