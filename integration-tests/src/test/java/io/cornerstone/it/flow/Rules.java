package io.cornerstone.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.LongFunction;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.TestEnvironment.ManualSubscriber;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.reactivestreams.tck.flow.support.Function;
import org.reactivestreams.tck.flow.support.PublisherVerificationRules;

/**
 * The rules of the TCK for one publisher, without TestNG's runner. A rule that the TCK would skip
 * fails, so the optional ones count too.
 */
final class Rules<T> extends FlowPublisherVerification<T> {
  /** The one rule that asks for more cancels before it has received as many. */
  static final int ELEMENTS_MAX = 20;

  private static final int ROUNDS = 5;

  private final TestEnvironment environment;
  private final LongFunction<Flow.Publisher<T>> working;
  private final Flow.Publisher<T> failing;

  Rules(LongFunction<Flow.Publisher<T>> working, Flow.Publisher<T> failing) {
    this(new PatientEnvironment(), working, failing);
  }

  private Rules(
      TestEnvironment environment,
      LongFunction<Flow.Publisher<T>> working,
      Flow.Publisher<T> failing) {
    super(environment);
    this.environment = environment;
    this.working = working;
    this.failing = failing;
  }

  /** Returns all rules for which the TCK has a check. */
  static List<Method> all() {
    List<Method> rules =
        Arrays.stream(PublisherVerificationRules.class.getMethods())
            .filter(rule -> !rule.getName().startsWith("untested_"))
            .sorted(Comparator.comparing(Method::getName))
            .toList();
    assertThat(rules).hasSizeGreaterThan(25);
    return rules;
  }

  void check(Method rule) throws Throwable {
    try {
      rule.invoke(this);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  @Override
  public Flow.Publisher<T> createFlowPublisher(long elements) {
    return working.apply(Math.min(elements, ELEMENTS_MAX));
  }

  @Override
  public Flow.Publisher<T> createFailedFlowPublisher() {
    return failing;
  }

  @Override
  public void stochasticTest(int rounds, Function<Integer, Void> body) throws Throwable {
    super.stochasticTest(ROUNDS, body);
  }

  /** The TCK's own check allows 100 ms for one collection; this one waits for it. */
  @Override
  public void
      required_spec313_cancelMustMakeThePublisherEventuallyDropAllReferencesToTheSubscriber()
          throws Throwable {
    activePublisherTest(
        3,
        false,
        publisher -> {
          WeakReference<?> subscriber = cancelledSubscriber(publisher);
          Eventually.holds(() -> {
            System.gc();
            return subscriber.get() == null;
          });
        });
  }

  private WeakReference<?> cancelledSubscriber(Publisher<T> publisher) throws InterruptedException {
    ManualSubscriber<T> subscriber = environment.newManualSubscriber(publisher);
    subscriber.requestNextElement();
    subscriber.cancel();
    return new WeakReference<>(subscriber);
  }
}
