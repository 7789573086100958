package io.cornerstone.client.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.FakeStream;
import io.cornerstone.client.fake.Steps;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.lease.LeaseState.LostCause;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
  private static final int TTL_SECONDS = 9;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final LeaseId ID = new LeaseId(1);

  private final Steps steps = new Steps();
  private final FakeEnv env = new FakeEnv(steps);
  private final List<Long> sent = new ArrayList<>();
  private final List<LeaseState> reported = new ArrayList<>();
  private final FakeStream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> stream =
      new FakeStream<>(env, request -> sent.add(request.getID()));
  private final LeaseKeeper keeper = new LeaseKeeper(env.transport(steps), stream::servedTo);

  @Test
  void keepsALeaseThatIsTakenWhileItsLastHandleCloses() {
    KeepAlive first = keep(ID);
    answer(ID);
    KeepAlive second = keeper.keep(ID, reported::add);
    first.close();
    steps.run();
    assertThat(second.state()).isEqualTo(new LeaseState.Active());
    assertThat(second.remaining()).isEqualTo(Duration.ofSeconds(TTL_SECONDS));
    second.close();
    steps.run();
    sent.clear();
    pass(2L * TTL_SECONDS);
    assertThat(sent).isEmpty();
  }

  @Test
  void asksTheServerAgainForALostLease() {
    KeepAlive first = keep(ID);
    answer(ID);
    env.stop(TTL_SECONDS * SECOND);
    assertThat(first.state()).isEqualTo(new LeaseState.Lost(LostCause.NOT_CONFIRMED_IN_TIME));
    KeepAlive second = keep(ID);
    assertThat(second.state()).isEqualTo(new LeaseState.AtRisk());
  }

  @Test
  void replacesTheStreamOnceForManyOverdueLeases() {
    for (int i = 1; i <= 3; i++) {
      keep(new LeaseId(i));
    }
    pass(2);
    assertThat(stream.restarts).hasSize(1);
  }

  @Test
  void reportsRiskAfterASuspensionUntilTheNextConfirmation() {
    KeepAlive handle = keep(ID);
    answer(ID);
    env.stop(1);
    sent.clear();
    reported.clear();
    env.jump(3600 * SECOND);
    assertThat(handle.state()).isEqualTo(new LeaseState.AtRisk());
    assertThat(handle.remaining()).isZero();
    steps.run(); // The call of state() has triggered a renewal.
    assertThat(sent).containsExactly(ID.value());
    assertThat(handle.state()).isEqualTo(new LeaseState.AtRisk());
    answer(ID);
    assertThat(handle.state()).isEqualTo(new LeaseState.Active());
    assertThat(handle.remaining()).isEqualTo(Duration.ofSeconds(TTL_SECONDS));
    assertThat(reported).containsExactly(new LeaseState.AtRisk(), new LeaseState.Active());
    assertThat(stream.restarts).isEmpty();
  }

  @Test
  void detectsASuspensionWithinASecond() {
    keep(ID);
    answer(ID);
    sent.clear();
    env.jump(3600 * SECOND);
    pass(1);
    assertThat(sent).containsExactly(ID.value());
    stream.receive(LeaseKeepAliveResponse.newBuilder().setID(ID.value()).build());
    steps.run();
    assertThat(reported).last().isEqualTo(new LeaseState.Lost(LostCause.GONE_AT_SERVER));
  }

  @Test
  void ignoresAWallClockThatIsSetBack() {
    KeepAlive handle = keep(ID);
    answer(ID);
    sent.clear();
    env.jump(-3600 * SECOND);
    pass(1);
    assertThat(handle.state()).isEqualTo(new LeaseState.Active());
    assertThat(sent).isEmpty();
    env.jump(
        60 * SECOND); // The wall clock is still behind its first value, but it has jumped ahead.
    assertThat(handle.state()).isEqualTo(new LeaseState.AtRisk());
  }

  private KeepAlive keep(LeaseId id) {
    KeepAlive handle = keeper.keep(id, reported::add);
    steps.run();
    return handle;
  }

  private void answer(LeaseId id) {
    stream.receive(
        LeaseKeepAliveResponse.newBuilder().setID(id.value()).setTTL(TTL_SECONDS).build());
    steps.run();
  }

  /** Advances the time. Timers may run between any two tasks, as on the real client loop. */
  private void pass(long seconds) {
    for (int tenth = 0; tenth < 10 * seconds; tenth++) {
      env.pass(SECOND / 10);
      while (!steps.isEmpty()) {
        steps.runOne();
        env.pass(0);
      }
    }
  }
}
