package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.local.RecoveryResult;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The commands that wait for the end of a request to recover. A recovery drops their connections,
 * so it keeps its result for their next calls. Thread of the autopilot only.
 */
final class RecoveryCallers {
  private final Map<CompletableFuture<RecoveryResult>, String> waiting = new LinkedHashMap<>();

  // The commands of the last recovery, and its result once it has ended.
  private final Set<String> served = new HashSet<>();
  private @Nullable RecoveryResult outcome;
  private boolean isRecovering;

  /** Returns false if the call has got the result of an earlier call of its command. */
  boolean add(String commandId, CompletableFuture<RecoveryResult> call) {
    if (isRecovering) {
      served.add(commandId);
    } else if (outcome != null && served.contains(commandId)) {
      call.complete(outcome);
      return false;
    }
    waiting.put(call, commandId);
    return true;
  }

  /** Returns whether it was the last call that waited. */
  boolean remove(CompletableFuture<RecoveryResult> call) {
    return waiting.remove(call) != null && waiting.isEmpty();
  }

  void recoveryBegan() {
    isRecovering = true;
    served.clear();
    served.addAll(waiting.values());
  }

  /** Answers all calls, whether or not a recovery has begun. */
  void requestEnded(RecoveryResult result) {
    if (isRecovering) {
      isRecovering = false;
      outcome = result;
    }
    waiting.keySet().forEach(call -> call.complete(result));
    waiting.clear();
  }
}
