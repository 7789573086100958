package io.cornerstone.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.raft.LogPosition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VersionRaiseTest {
  private static final Member ONE = Member.newBuilder().setID(1).build();
  private static final Member TWO = Member.newBuilder().setID(2).build();

  private final Engine engine = new HeapEngine();
  private final Applier applier = Applier.open(engine);

  @BeforeEach
  void found() {
    applier.bootstrap(List.of(ONE, TWO));
  }

  @Test
  void theVersionIsStoredAndNeverFalls() {
    assertThat(raise(3, ONE, TWO).error()).isNull();
    assertThat(raise(2, ONE, TWO).error()).isNull();
    applier.commit();
    assertThat(Applier.open(engine).clusterVersion()).isEqualTo(3);
  }

  @Test
  void aChangeOfTheMembersSinceTheCheckPreventsIt() {
    assertThat(raise(2, ONE).error()).isEqualTo(EtcdError.UNHEALTHY);
    assertThat(raise(2, ONE, TWO.toBuilder().setIsLearner(true).build()).error())
        .isEqualTo(EtcdError.UNHEALTHY);
    assertThat(applier.clusterVersion()).isEqualTo(1);
    assertThat(engine.state(VersionRaise.BUCKET)).isEmpty();
  }

  private Outcome raise(int version, Member... checked) {
    return applier.apply(
        new LogPosition(1, applier.applied().index() + 1),
        new Command(
            1,
            CommandKind.VERSION_RAISE,
            Identity.SERVER,
            new VersionRaise(version, List.of(checked)).encode()));
  }
}
