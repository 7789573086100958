package io.cornerstone.server.rpc.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallersTest {
  private final Context.CancellableContext call = Context.ROOT.withCancellation();

  /** Records attempts to cancel it, even after completion. */
  private static final class Work extends CompletableFuture<String> {
    private boolean wasCancelled;

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      wasCancelled = true;
      return super.cancel(mayInterruptIfRunning);
    }
  }

  private Work begin() {
    Work work = new Work();
    call.run(() -> assertThat(Callers.cancelWithCall(work)).isSameAs(work));
    return work;
  }

  @Test
  void cancelsWorkWhenTheCallEnds() {
    Work work = begin();
    call.cancel(null);
    assertThat(work).isCancelled();
  }

  @Test
  void doesNotCancelCompletedWork() {
    Work work = begin();
    work.complete("done");
    call.cancel(null);
    assertThat(work.wasCancelled).isFalse();
  }

  @Test
  void doesNotCancelWorkStartedAfterTheCall() {
    call.cancel(null);
    assertThat(begin()).isNotDone();
  }
}
