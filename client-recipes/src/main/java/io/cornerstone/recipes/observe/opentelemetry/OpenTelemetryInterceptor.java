package io.cornerstone.recipes.observe.opentelemetry;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.work.WorkSpans;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Creates a span for each run of a job, each put and each delivery of an item, and each {@code
 * once}.
 *
 * <pre>{@code
 * CoordinatorOptions.DEFAULT.withInterceptor(new OpenTelemetryInterceptor(openTelemetry));
 * }</pre>
 *
 * <p>A run starts a trace. A put and a {@code once} are children of their caller's span. A delivery
 * is a child of its put, and has a link to it. The task of a leader or a partition can run for
 * days, so it gets only a short span if it fails. Work that is {@linkplain Invocation#isCutOff cut
 * off} or postponed is no error. Spans contain no payloads. Thread-safe.
 */
public final class OpenTelemetryInterceptor implements WorkInterceptor {
  private final Tracer tracer;

  /** Creates an interceptor that uses the tracer {@code io.cornerstone.recipes}. */
  public OpenTelemetryInterceptor(OpenTelemetry openTelemetry) {
    this.tracer =
        requireNonNull(openTelemetry, "openTelemetry").getTracer("io.cornerstone.recipes");
  }

  @Override
  public void intercept(Invocation work) throws Exception {
    // An agent may have carried the context of any caller to this thread.
    Context parent = WorkSpans.isOfCaller(work) ? Context.current() : Context.root();
    if (WorkSpans.isLasting(work)) {
      runLasting(work, parent);
      return;
    }
    Span span = start(work, parent);
    Throwable thrown = null;
    try (Scope _ = parent.with(span).makeCurrent()) {
      work.proceed();
    } catch (Throwable e) {
      thrown = e;
      throw e;
    } finally {
      end(span, work, thrown);
    }
  }

  private void runLasting(Invocation work, Context parent) throws Exception {
    try (Scope _ = parent.makeCurrent()) {
      work.proceed();
    } catch (Throwable e) {
      if (!work.isCutOff()) {
        end(start(work, parent), work, e);
      }
      throw e;
    }
  }

  private Span start(Invocation work, Context parent) {
    SpanBuilder span =
        tracer
            .spanBuilder(WorkSpans.name(work))
            .setParent(parent)
            .setAttribute(WorkSpans.KIND, work.kind())
            .setAttribute(WorkSpans.NAME, work.name())
            .setAttribute(WorkSpans.ATTEMPT, work.attempt());
    if (WorkSpans.isItem(work)) {
      span.setSpanKind(SpanKind.CONSUMER);
      WorkSpans.messaging("process", work.name()).forEach(span::setAttribute);
    }
    work.traceParent()
        .flatMap(TraceParent::parse)
        .map(OpenTelemetryInterceptor::remote)
        .ifPresent(put -> span.setParent(parent.with(Span.wrap(put))).addLink(put));
    return span.startSpan();
  }

  private static SpanContext remote(TraceParent put) {
    return SpanContext.createFromRemoteParent(
        put.traceId(), put.spanId(), TraceFlags.fromHex(put.flags(), 0), TraceState.getDefault());
  }

  private static void end(Span span, Invocation work, @Nullable Throwable thrown) {
    span.setAttribute(WorkSpans.OUTCOME, WorkSpans.outcome(work, thrown));
    end(span, WorkSpans.error(work, thrown));
  }

  private static void end(Span span, @Nullable Throwable failure) {
    if (failure != null) {
      span.setAttribute("error.type", failure.getClass().getName());
      span.recordException(failure);
      span.setStatus(StatusCode.ERROR);
    }
    span.end();
  }

  @Override
  public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
    SpanBuilder builder =
        tracer.spanBuilder(WorkSpans.nameOfPut(queue)).setSpanKind(SpanKind.PRODUCER);
    WorkSpans.messaging("send", queue).forEach(builder::setAttribute);
    Span span = builder.startSpan();
    var _ = ended.whenComplete((done, failure) -> end(span, failure));
    return Optional.of(span.getSpanContext())
        .filter(SpanContext::isValid)
        .map(put -> new TraceParent(put.getTraceId(), put.getSpanId(), put.getTraceFlags().asHex()))
        .map(TraceParent::toString);
  }
}
