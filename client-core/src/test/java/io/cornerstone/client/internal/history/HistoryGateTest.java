package io.cornerstone.client.internal.history;

import static io.cornerstone.client.internal.history.FakeMembers.header;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The messages of these streams are bare headers. */
class HistoryGateTest {
  private final FakeEnv loop = new FakeEnv(Runnable::run);
  private final FakeMembers members = new FakeMembers();
  private final HistoryTracker tracker = new HistoryTracker(loop, members);
  private final HistoryGate<ResponseHeader> gate = new HistoryGate<>(tracker, loop, new Users());
  private final List<String> calls = new ArrayList<>();
  private boolean areKeepAlives;

  @BeforeEach
  void loseAStreamAtRevision50() {
    members.headers.put("a", header(1, 50));
    gate.firstUserAdded();
    gate.streamOpened();
    gate.pass(header(1, 50));
    gate.streamEnded();
    gate.streamOpened();
    calls.clear();
  }

  @Test
  void aStreamThatContinuesCostsNoRequest() {
    gate.pass(header(0, 7));
    gate.pass(header(1, 51));
    gate.pass(header(1, 40));

    assertThat(calls).containsExactly("7", "51", "40");
    assertThat(members.requests).isZero();
  }

  @Test
  void aLaggingMemberCostsOneRead() {
    gate.pass(header(1, 40));
    gate.pass(header(1, 41));
    assertThat(calls).isEmpty();
    members.answer();
    gate.pass(header(1, 42));

    assertThat(calls).containsExactly("40", "41", "42");
    assertThat(members.requests).isEqualTo(1);
  }

  @Test
  void usersEndBeforeAMessageOfAnotherHistoryArrives() {
    members.headers.put("a", header(1, 3));
    gate.pass(header(1, 3));
    members.answer();

    assertThat(calls).containsExactly("changed", "3");
  }

  @Test
  void messagesPassWhileTheVerificationIsRepeated() {
    members.headers.put("a", null);
    gate.pass(header(1, 3));
    members.answer();
    assertThat(calls).containsExactly("3");

    members.headers.put("a", header(1, 3));
    loop.pass(TimeUnit.SECONDS.toNanos(1));
    members.answer();

    assertThat(calls).containsExactly("3", "changed", "replace");
  }

  @Test
  void aRenewalIsNotHeldBackAndARestoreBehindAProxyIsNoticed() {
    areKeepAlives = true;
    gate.pass(header(1, 50));
    members.headers.put("a", header(1, 3));
    gate.pass(header(1, 3));
    members.answer();

    assertThat(calls).containsExactly("50", "3", "changed");
  }

  @Test
  void nothingFromAnotherClusterIsDelivered() {
    areKeepAlives = true;
    members.headers.put("a", header(2, 90));
    members.headers.put("b", header(1, 50));
    gate.pass(header(2, 90));
    members.answer();

    assertThat(calls).containsExactly("restart");
  }

  private final class Users implements HistoryGate.Owner<ResponseHeader> {
    @Override
    public ResponseHeader header(ResponseHeader message) {
      return message;
    }

    @Override
    public boolean isUrgent(ResponseHeader message) {
      return areKeepAlives;
    }

    @Override
    public boolean hasOrderedHeaders() {
      return areKeepAlives;
    }

    @Override
    public void deliver(ResponseHeader message) {
      calls.add(String.valueOf(message.getRevision()));
    }

    @Override
    public void historyChanged(HistoryChange change) {
      calls.add("changed");
    }

    @Override
    public Optional<String> endpoint() {
      return Optional.of("a");
    }

    @Override
    public void restart(String reason) {
      calls.add("restart");
      gate.streamEnded();
    }

    @Override
    public void replace(String reason) {
      calls.add("replace");
      gate.streamEnded();
    }
  }
}
