package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.local.RecoveryResult;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecoveryCallersTest {
  private static final RecoveryResult RECOVERED = new RecoveryResult(true, "recovered", "");
  private static final RecoveryResult NEEDLESS = new RecoveryResult(true, "nothing", "");

  private final RecoveryCallers callers = new RecoveryCallers();

  private CompletableFuture<RecoveryResult> call(String command) {
    final CompletableFuture<RecoveryResult> call = new CompletableFuture<>();
    assertThat(callers.add(command, call)).isNotEqualTo(call.isDone());
    return call;
  }

  @Test
  void onlyTheCommandsOfARecoveryGetItsResultLater() {
    final CompletableFuture<RecoveryResult> first = call("first");
    callers.recoveryBegan();
    assertThat(callers.remove(call("second"))).isFalse();
    assertThat(callers.remove(first)).isTrue();
    callers.requestEnded(RECOVERED);

    final CompletableFuture<RecoveryResult> later = call("third");
    assertThat(call("first")).isCompletedWithValue(RECOVERED);
    callers.requestEnded(NEEDLESS);
    assertThat(later).isCompletedWithValue(NEEDLESS);
    assertThat(call("second")).isCompletedWithValue(RECOVERED);
    assertThat(call("third")).isNotDone();
  }
}
