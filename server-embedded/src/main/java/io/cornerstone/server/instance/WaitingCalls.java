package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.env.SerialExecutor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for the leader's next news, one for each process. Sends pulses to those that
 * need them, and has a timer only while there are such calls. Autopilot thread only.
 */
final class WaitingCalls {
  private record Call(Report caller, Runnable pulse, CompletableFuture<Report> answer) {}

  private final SerialExecutor thread;
  private final Duration pause;
  private final Map<Long, Call> byRun = new LinkedHashMap<>();
  private long news;
  private SerialExecutor.@Nullable Cancellable nextPulse;

  /**
   * @param pause between two pulses
   */
  WaitingCalls(SerialExecutor thread, Duration pause) {
    this.thread = thread;
    this.pause = pause;
  }

  CompletableFuture<Report> add(Report caller, Runnable pulse) {
    final Call call = new Call(caller, pulse, new CompletableFuture<>());
    final Call abandoned = byRun.put(caller.profile().run(), call);
    if (abandoned != null) {
      abandoned.answer().cancel(false);
    }
    if (caller.needsPulses() && nextPulse == null) {
      pulse();
    }
    return call.answer();
  }

  /** Answers all calls if the number of the news has changed. An answer stands for a pulse. */
  void release(long current, UnaryOperator<Report> answers) {
    if (current != news) {
      news = current;
      byRun.values().forEach(call -> call.answer().complete(answers.apply(call.caller())));
      schedulePulse();
      byRun.clear();
    }
  }

  private void pulse() {
    for (Call call : byRun.values()) {
      if (call.caller().needsPulses()) {
        call.pulse().run();
      }
    }
    schedulePulse();
  }

  private void schedulePulse() {
    if (nextPulse != null) {
      nextPulse.cancel();
    }
    final boolean isNeeded = byRun.values().stream().anyMatch(call -> call.caller().needsPulses());
    nextPulse = isNeeded ? thread.schedule(pause, this::pulse) : null;
  }
}
