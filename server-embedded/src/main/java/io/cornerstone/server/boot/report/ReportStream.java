package io.cornerstone.server.boot.report;

import com.google.protobuf.BytesValue;
import io.cornerstone.server.env.Invariant;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The caller's end of a stream that stays open between the reports of an instance at rest. The
 * caller sends one report at a time. {@link ServedReports} sends any number of pulses, which are
 * empty messages, and then the answer. An answer that is late ends the stream. Thread-safe.
 */
final class ReportStream extends ClientCall.Listener<BytesValue> {
  private record Question(CompletableFuture<BytesValue> answer, Runnable onPulse) {}

  private final ClientCall<BytesValue, BytesValue> call;
  private final ScheduledExecutorService timers;
  private final AtomicReference<@Nullable Question> open = new AtomicReference<>();
  private volatile @Nullable Status end;

  private ReportStream(ClientCall<BytesValue, BytesValue> call, ScheduledExecutorService timers) {
    this.call = call;
    this.timers = timers;
  }

  static ReportStream open(
      ClientCall<BytesValue, BytesValue> call, ScheduledExecutorService timers) {
    final ReportStream stream = new ReportStream(call, timers);
    call.start(stream, new Metadata());
    call.request(1);
    return stream;
  }

  boolean hasEnded() {
    return end != null;
  }

  /** Sends a report, and completes {@code answer} later. The previous report must have its own. */
  synchronized void ask(
      BytesValue report, Duration timeout, Runnable onPulse, CompletableFuture<BytesValue> answer) {
    Invariant.check(
        open.compareAndSet(null, new Question(answer, onPulse)), "two reports wait on one stream");
    final Status ended = end; // Read second: either this method or end() sees the other's write.
    if (ended != null) {
      end(ended);
      return;
    }
    final Future<?> timer = timers.schedule(this::expire, timeout.toNanos(), TimeUnit.NANOSECONDS);
    var _ = answer.whenComplete((wire, failure) -> timer.cancel(false));
    call.sendMessage(report);
  }

  private void expire() {
    final Status late = Status.DEADLINE_EXCEEDED.withDescription("no answer to a report");
    synchronized (this) {
      end = late;
      call.cancel(late.getDescription(), null);
    }
    end(late);
  }

  @Override
  public void onMessage(BytesValue wire) {
    call.request(1);
    final boolean isPulse = wire.getValue().isEmpty();
    final Question question = isPulse ? open.get() : open.getAndSet(null);
    if (question == null) {
      return;
    }
    if (isPulse) {
      question.onPulse().run();
    } else {
      question.answer().complete(wire);
    }
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    final Status earlier = end;
    end(earlier == null ? status : earlier);
  }

  private void end(Status status) {
    end = status;
    final Question question = open.getAndSet(null);
    if (question != null) {
      question.answer().completeExceptionally(status.asRuntimeException());
    }
  }
}
