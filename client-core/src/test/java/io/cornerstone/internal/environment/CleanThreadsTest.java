package io.cornerstone.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CleanThreadsTest {
  /** As in a full heap, an attempt to wrap this error in an exception fails too. */
  private static final class FullHeap extends OutOfMemoryError {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new OutOfMemoryError("the heap is still full");
    }
  }

  @Test
  void theCallerLearnsThatTheHeapIsTooFullForAThread() {
    ThreadFactory factory =
        CleanThreads.around(task -> {
          throw new FullHeap();
        });

    assertThatThrownBy(() -> factory.newThread(() -> {})).isInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void anErrorOfTheFactoryBecomesAnExceptionIfThereIsHeapForIt() {
    Error refusal = new OutOfMemoryError();
    ThreadFactory factory =
        CleanThreads.around(task -> {
          throw refusal;
        });

    assertThatThrownBy(() -> factory.newThread(() -> {}))
        .isInstanceOf(RuntimeException.class)
        .hasCause(refusal);
  }

  @Test
  void anInterruptedCallerGetsItsThreadAndKeepsTheInterrupt() {
    Thread.currentThread().interrupt();

    Thread made = CleanThreads.around(task -> new Thread(task, "made")).newThread(() -> {});

    assertThat(Thread.interrupted()).isTrue();
    assertThat(made.getName()).isEqualTo("made");
  }
}
