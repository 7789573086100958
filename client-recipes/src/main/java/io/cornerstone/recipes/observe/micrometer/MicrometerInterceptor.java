package io.cornerstone.recipes.observe.micrometer;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.work.WorkSpans;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Creates the observation {@code etcd.recipes.work} for each run of a job, each delivery of an item
 * and each {@code once}, and {@code etcd.recipes.puts} for each put. Micrometer Tracing makes spans
 * of them.
 *
 * <pre>{@code
 * CoordinatorOptions.DEFAULT.withInterceptor(new MicrometerInterceptor(observationRegistry));
 * }</pre>
 *
 * <p>A run starts a trace. A put and a {@code once} are children of their caller's span. A delivery
 * is a child of its put, if the tracer propagates in the format of W3C or B3. The task of a leader
 * or a partition can run for days, so it gets only a short observation if it fails. Work that is
 * {@linkplain Invocation#isCutOff cut off} or postponed is no error. Names are keys of high
 * cardinality, so they reach spans and no meters. Thread-safe.
 */
public final class MicrometerInterceptor implements WorkInterceptor {
  private final ObservationRegistry registry;

  /** Creates an interceptor that reports to the handlers of this registry. */
  public MicrometerInterceptor(ObservationRegistry registry) {
    this.registry = requireNonNull(registry, "registry");
  }

  @Override
  public void intercept(Invocation work) throws Exception {
    if (WorkSpans.isLasting(work)) {
      runLasting(work);
      return;
    }
    Observation observation = start(work);
    Throwable thrown = null;
    try (Observation.Scope _ = observation.openScope()) {
      work.proceed();
    } catch (Throwable e) {
      thrown = e;
      throw e;
    } finally {
      stop(observation, work, thrown);
    }
  }

  private void runLasting(Invocation work) throws Exception {
    try {
      work.proceed();
    } catch (Throwable e) {
      if (!work.isCutOff()) {
        stop(start(work), work, e);
      }
      throw e;
    }
  }

  private Observation start(Invocation work) {
    Observation observation =
        Observation.createNotStarted("etcd.recipes.work", () -> contextOf(work), registry)
            .contextualName(WorkSpans.name(work))
            .lowCardinalityKeyValue(WorkSpans.KIND, work.kind())
            .highCardinalityKeyValue(WorkSpans.NAME, work.name())
            .highCardinalityKeyValue(WorkSpans.ATTEMPT, Integer.toString(work.attempt()));
    if (WorkSpans.isItem(work)) {
      WorkSpans.messaging("process", work.name()).forEach(observation::highCardinalityKeyValue);
    }
    return observation.start();
  }

  private static Observation.Context contextOf(Invocation work) {
    if (!WorkSpans.isItem(work)) {
      return new Observation.Context();
    }
    ReceiverContext<TraceHeaders> context = new ReceiverContext<>(TraceHeaders::get);
    context.setCarrier(TraceHeaders.of(work.traceParent().flatMap(TraceParent::parse)));
    return context;
  }

  private static void stop(Observation observation, Invocation work, @Nullable Throwable thrown) {
    observation.lowCardinalityKeyValue(WorkSpans.OUTCOME, WorkSpans.outcome(work, thrown));
    stop(observation, WorkSpans.error(work, thrown));
  }

  private static void stop(Observation observation, @Nullable Throwable failure) {
    if (failure != null) {
      observation.error(failure);
    }
    observation.stop();
  }

  @Override
  public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
    TraceHeaders headers = new TraceHeaders();
    SenderContext<TraceHeaders> context =
        new SenderContext<>((carrier, name, value) -> headers.set(name, value));
    context.setCarrier(headers);
    Observation observation =
        Observation.createNotStarted("etcd.recipes.puts", () -> context, registry)
            .contextualName(WorkSpans.nameOfPut(queue));
    WorkSpans.messaging("send", queue).forEach(observation::highCardinalityKeyValue);
    observation.start();
    var _ = ended.whenComplete((done, failure) -> stop(observation, failure));
    return headers.span().map(TraceParent::toString);
  }
}
