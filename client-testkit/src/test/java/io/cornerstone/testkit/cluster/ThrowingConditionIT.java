package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@link TestCluster#await} with conditions that throw. */
class ThrowingConditionIT {
  private static TestCluster cluster;

  @BeforeAll
  static void start() {
    cluster = TestCluster.start(1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static boolean fail(Exception failure) throws Exception {
    throw failure;
  }

  @Test
  void aConditionMayDeclareCheckedExceptions() {
    try (Client client = cluster.newClient()) {
      var _ = client.kv().put("a", "b");
      cluster.await("the key", () -> client.kv().get("a").get().first().isPresent());
    }
  }

  @Test
  void anExceptionEndsTheWait() {
    IOException checked = new IOException();
    assertThatIllegalStateException()
        .isThrownBy(() -> cluster.await("nothing", () -> fail(checked)))
        .havingRootCause()
        .isSameAs(checked);

    ArithmeticException unchecked = new ArithmeticException();
    assertThatThrownBy(() -> cluster.await("nothing", () -> fail(unchecked))).isSameAs(unchecked);
  }

  @Test
  void anInterruptStaysSet() {
    assertThatIllegalStateException()
        .isThrownBy(() -> cluster.await("nothing", () -> fail(new InterruptedException())));
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  @SuppressWarnings("NullAway") // Callers without a checker can do this.
  void noFormOfConditionIsAmbiguous() {
    AtomicBoolean isTrue = new AtomicBoolean(true);
    BooleanSupplier supplier = isTrue::get;
    cluster.await("a supplier", supplier);
    cluster.await("a method", isTrue::get);
    cluster.await(TestCluster.PATIENCE, "a boxed result", () -> Boolean.TRUE);
    assertThatNullPointerException().isThrownBy(() -> cluster.await("null", null));
  }
}
