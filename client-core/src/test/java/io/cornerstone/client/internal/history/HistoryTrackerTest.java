package io.cornerstone.client.internal.history;

import static io.cornerstone.client.internal.history.FakeMembers.header;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryTrackerTest {
  private static final RangeRequest LINEARIZABLE = RangeRequest.getDefaultInstance();
  private static final RangeRequest SERIALIZABLE =
      RangeRequest.newBuilder().setSerializable(true).build();

  private final FakeEnv loop = new FakeEnv(Runnable::run);
  private final FakeMembers members = new FakeMembers();
  private final HistoryTracker tracker = new HistoryTracker(loop, members);
  private final List<String> calls = new ArrayList<>();

  @BeforeEach
  void seeRevision50() {
    tracker.onChange(change -> calls.add(change.evidence()));
    members.headers.put("a", header(1, 50));
    assertThat(accepts(LINEARIZABLE, header(1, 50))).isTrue();
  }

  @Test
  void reportsALowerRevisionOnceAndBeforeTheResponsesAreUsed() {
    members.headers.put("a", header(1, 3));
    members.headers.put("b", header(1, 3));
    members.headers.put("c", null);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try {
      suspect("a", header(1, 3));
      suspect("a", header(1, 3));
      suspect("b", header(1, 3));
      members.answer();
    } finally {
      System.setErr(before);
    }

    assertThat(calls)
        .containsExactly("its revision is 3, but 50 was seen before", "used", "used", "used");
    assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce("has another history");
    assertThat(accepts(LINEARIZABLE, header(1, 3))).isTrue();
  }

  @Test
  void ignoresSerializableReadsAndHeadersThatAProxyMadeUp() {
    assertThat(accepts(SERIALIZABLE, header(1, 3))).isTrue();
    assertThat(accepts(SERIALIZABLE, header(1, 90))).isTrue();
    assertThat(accepts(LINEARIZABLE, header(0, 3))).isTrue();
    assertThat(accepts(LINEARIZABLE, header(0, 90))).isTrue();

    assertThat(tracker.current().revision()).isEqualTo(50);
    assertThat(members.requests).isZero();
  }

  @Test
  void anOldHeaderIsNoProof() {
    suspect("a", header(1, 3));
    members.answer();

    members.headers.put("a", null);
    suspect("a", header(1, 3));
    members.answer();

    assertThat(calls).containsExactly("used", "used");
  }

  @Test
  void comparesOnlyWithRevisionsFromBeforeTheRead() {
    suspect("a", header(1, 3));
    assertThat(accepts(LINEARIZABLE, header(1, 60))).isTrue();
    members.answer();

    assertThat(tracker.accepts(tracker.current(), 50, LINEARIZABLE, response(header(1, 55))))
        .isTrue();
    assertThat(calls).containsExactly("used");
  }

  /** Some versions of etcd answer a linearizable read with old data after a process pause. */
  @Test
  void oneStaleReadIsNoProofIfAnotherMemberIsCurrent() {
    members.headers.put("b", header(1, 49));
    suspect("b", header(1, 49));
    members.headers.put("b", header(1, 50));
    members.answer();

    assertThat(calls).containsExactly("used");
    assertThat(members.excluded).isEmpty();
  }

  @Test
  void aLateResponseDoesNotCountForTheNextHistory() {
    History first = tracker.current();
    members.headers.put("a", header(1, 3));
    suspect("a", header(1, 3));
    members.answer();

    assertThat(tracker.accepts(first, 50, LINEARIZABLE, response(header(1, 51)))).isTrue();

    assertThat(tracker.current().revision()).isEqualTo(3);
  }

  @Test
  void reportsAnotherClusterIdAlsoWithAHigherRevision() {
    members.headers.put("a", header(0xb, 90));
    suspect("a", header(0xb, 90));
    members.answer();

    assertThat(calls).containsExactly("its cluster id is b instead of 1", "used");
  }

  @Test
  void excludesAnEndpointOfAnotherClusterUntilItJoinsTheOwn() {
    members.headers.put("b", header(2, 90));
    members.headers.put("c", header(1, 3)); // Two clusters with default settings have one id.
    suspect("b", header(2, 90));
    suspect("c", header(1, 3));
    members.answer();
    assertThat(members.excluded).containsOnly("b", "c");

    members.headers.put("a", null); // An outage of the own cluster changes nothing.
    suspect("b", header(2, 90));
    members.headers.put("c", header(1, 50));
    loop.pass(TimeUnit.SECONDS.toNanos(10));
    members.answer();

    assertThat(members.excluded).containsOnly("b");
    assertThat(calls).containsExactly("rejected", "rejected", "rejected");
  }

  @Test
  void reportsMoreRevisionsThanTheLogCanHold() {
    members.headers.put("a", header(1, 1050));
    for (long index : List.of(0L, 1000L, 500L)) {
      members.raftIndex = index;
      tracker.verifyLog("a", 50, verdict -> {});
      members.answer();
    }
    members.raftIndex = 5; // The member has not published its index yet.
    tracker.verifyLog("a", 50, verdict -> {});
    members.raftIndex = 1100;
    members.answer();
    assertThat(calls).isEmpty();

    members.raftIndex = 5;
    tracker.verifyLog("a", 50, verdict -> {});
    members.answer();

    assertThat(calls)
        .containsExactly("its revision went from 50 to 1050, but its log has only 5 entries");
  }

  private boolean accepts(RangeRequest request, ResponseHeader header) {
    History history = tracker.current();
    return tracker.accepts(history, history.revision(), request, response(header));
  }

  private void suspect(String endpoint, ResponseHeader header) {
    assertThat(accepts(LINEARIZABLE, header)).isFalse();
    tracker.check(endpoint, response(header), isOwn -> calls.add(isOwn ? "used" : "rejected"));
  }

  private static RangeResponse response(ResponseHeader header) {
    return RangeResponse.newBuilder().setHeader(header).build();
  }
}
