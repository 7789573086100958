package io.cornerstone.server.boot.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LackOfHeapTest {
  private int attempts;

  static Stream<Error> lacksOfHeap() {
    return Stream.of(new OutOfMemoryError(), new InternalError(new OutOfMemoryError()));
  }

  /** A class whose initializer has failed stays unusable, also when there is heap again. */
  static Stream<Error> lastingErrors() {
    final Error unusableClass = new NoClassDefFoundError();
    unusableClass.initCause(new OutOfMemoryError());
    return Stream.of(new InternalError(), new InternalError(unusableClass), unusableClass);
  }

  @ParameterizedTest
  @MethodSource("lacksOfHeap")
  void aStepIsRepeated(Error error) {
    LackOfHeap.outlast(() -> failOnce(error));

    assertThat(attempts).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("lastingErrors")
  void anotherErrorEndsTheAttempts(Error error) {
    assertThatThrownBy(() -> LackOfHeap.outlast(() -> failOnce(error))).isSameAs(error);
  }

  @ParameterizedTest
  @MethodSource("lacksOfHeap")
  void theStopOfAMemberIsRepeated(Error error) {
    final StopThread thread = new StopThread();
    thread.failed(error);

    thread.start(Runnable::run, cause -> failOnce(error));

    assertThat(attempts).isEqualTo(2);
  }

  @Test
  void anInterruptDoesNotReachTheStopOfAMember() {
    final StopThread thread = new StopThread();
    thread.failed(new OutOfMemoryError());
    Thread.currentThread().interrupt();

    thread.start(Runnable::run, cause -> attempts++);

    assertThat(Thread.interrupted()).isFalse();
    assertThat(attempts).isEqualTo(1);
  }

  @Test
  void theClassesThatArePreparedByNameExist() {
    assertThat(LackOfHeap.FIRST_USED_AFTER_A_FAILURE).allSatisfy(name -> Class.forName(name));
  }

  private void failOnce(Error error) {
    if (++attempts == 1) {
      throw error;
    }
  }
}
