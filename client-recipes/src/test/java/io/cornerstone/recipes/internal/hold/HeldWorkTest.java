package io.cornerstone.recipes.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Orders of the watchdog's steps that threads allow, and that a simulation does not produce. */
class HeldWorkTest {
  private final List<Runnable> timers = new ArrayList<>();
  private Duration remaining = Duration.ofSeconds(10);
  private boolean firesAtOnce;

  private final Hold hold =
      fake(
          Hold.class,
          (proxy, method, arguments) ->
              switch (method.getName()) {
                case "remaining" -> remaining;
                case "isHeld" -> true;
                case "key" -> Bytes.of("key");
                case "onLost" -> (Registration) () -> {};
                default -> throw new UnsupportedOperationException(method.getName());
              });

  private final Environment environment =
      fake(
          Environment.class,
          (proxy, method, arguments) ->
              method.getName().equals("timer")
                  ? timer((Runnable) arguments[1])
                  : method.invoke(Environment.around(Runnable::run), arguments));

  @Test
  void aCheckThatOvertakesThePreviousOneKeepsItsTimer() {
    firesAtOnce = true;
    Callable<Void> work =
        () -> {
          remaining = Duration.ofMillis(1);
          List.copyOf(timers).forEach(Runnable::run);
          return null;
        };

    assertThatThrownBy(() -> HeldWork.call(environment, hold, List.of(), work))
        .isInstanceOf(HoldLostException.class);
    assertThat(timers).isEmpty();
  }

  @Test
  void aStopThatArrivesAfterTheWorkInterruptsNobody() throws Exception {
    List<Runnable> underWay =
        HeldWork.call(environment, hold, List.of(), () -> List.copyOf(timers));
    remaining = Duration.ZERO;

    assertThat(underWay).hasSize(1);
    underWay.forEach(Runnable::run);
    assertThat(Thread.interrupted()).isFalse();
  }

  private Registration timer(Runnable task) {
    if (firesAtOnce) {
      firesAtOnce = false;
      task.run();
      return () -> {};
    }
    timers.add(task);
    return () -> timers.remove(task);
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
