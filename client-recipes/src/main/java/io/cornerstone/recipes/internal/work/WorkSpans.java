package io.cornerstone.recipes.internal.work;

import io.cornerstone.recipes.WorkInterceptor.Invocation;
import io.cornerstone.recipes.internal.work.WorkId.Kind;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides for all adapters of tracers which work gets a span, and what that span says. */
public final class WorkSpans {
  public static final String KIND = "work.kind";
  public static final String NAME = "work.name";
  public static final String ATTEMPT = "work.attempt";
  public static final String OUTCOME = "work.outcome";

  private WorkSpans() {}

  /**
   * Whether the work can run for days. Its span would be exported only at the end, and would gather
   * all that the work does in one endless trace. So only its failure gets a span.
   */
  public static boolean isLasting(Invocation work) {
    return is(work, Kind.LEADER) || is(work, Kind.PARTITION);
  }

  public static boolean isItem(Invocation work) {
    return is(work, Kind.QUEUE);
  }

  /** Whether the work is a step of its caller, and so belongs to the caller's trace. */
  public static boolean isOfCaller(Invocation work) {
    return is(work, Kind.ONCE);
  }

  private static boolean is(Invocation work, Kind kind) {
    return work.kind().equals(kind.label());
  }

  /**
   * Returns the name of a span. It leaves out the name of a {@code once}, which often contains an
   * id, because tracers index the names of spans.
   */
  public static String name(Invocation work) {
    if (isOfCaller(work)) {
      return work.kind();
    }
    return (isItem(work) ? "process" : work.kind()) + " " + work.name();
  }

  public static String nameOfPut(String queue) {
    return "send " + queue;
  }

  /** Returns the attributes of OpenTelemetry's conventions for messaging. */
  public static Map<String, String> messaging(String operation, String queue) {
    return Map.of(
        "messaging.system", "cornerstone",
        "messaging.operation.name", operation,
        "messaging.operation.type", operation,
        "messaging.destination.name", queue);
  }

  public static String outcome(Invocation work, @Nullable Throwable thrown) {
    if (work.isCutOff()) {
      return "cut-off";
    } else if (isPostponed(work, thrown)) {
      return "postponed";
    }
    return thrown != null ? "failed" : "ok";
  }

  /** Returns what the span records as its error, or null. */
  public static @Nullable Throwable error(Invocation work, @Nullable Throwable thrown) {
    return work.isCutOff() || isPostponed(work, thrown) ? null : thrown;
  }

  private static boolean isPostponed(Invocation work, @Nullable Throwable thrown) {
    return work instanceof NestedInvocation nested
        ? isPostponed(nested.work(), thrown)
        : work instanceof Task.Call call && call.postponement(thrown).isPresent();
  }
}
