package io.cornerstone.client.observe.opentelemetry;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates a span for each call. Its parent is the current span of the caller.
 *
 * <pre>{@code
 * client.observe(new OpenTelemetryObserver(openTelemetry));
 * }</pre>
 *
 * <p>The name of the span is the method ({@code etcdserverpb.KV/Put}), its kind is {@code CLIENT}.
 * Attributes of the semantic conventions for gRPC: {@code rpc.system.name}, {@code rpc.method} (the
 * name of the span), {@code rpc.status_code}, {@code error.type}, and {@code server.address} and
 * {@code server.port} of the last attempt. Of their earlier versions: {@code rpc.system}, {@code
 * rpc.service} and {@code rpc.response.status_code}. Our own: {@code etcd.endpoint}, {@code
 * etcd.attempts} and {@code etcd.outcome}. Spans contain no keys, values or tokens. A failed call
 * has the exception as an event and the status {@code ERROR}.
 */
public final class OpenTelemetryObserver implements ClientObserver {
  /** Host and port; the host without the brackets of an IPv6 address. */
  private static final Pattern TCP = Pattern.compile("https?://\\[?(.+?)]?:(\\d{1,5})");

  private final Tracer tracer;

  /** Creates an observer that uses the tracer {@code io.cornerstone.client}. */
  public OpenTelemetryObserver(OpenTelemetry openTelemetry) {
    this.tracer = requireNonNull(openTelemetry, "openTelemetry").getTracer("io.cornerstone.client");
  }

  @Override
  public CallObserver callStarted(String method) {
    int slash = method.indexOf('/');
    Span span =
        tracer
            .spanBuilder(method)
            .setSpanKind(SpanKind.CLIENT)
            .setAttribute("rpc.system", "grpc")
            .setAttribute("rpc.service", slash < 0 ? method : method.substring(0, slash))
            .setAttribute("rpc.system.name", "grpc")
            .setAttribute("rpc.method", method)
            .startSpan();
    return outcome -> {
      outcome.endpoint().ifPresent(endpoint -> setServer(span, endpoint));
      span.setAttribute("etcd.attempts", outcome.attempts());
      span.setAttribute("etcd.outcome", outcome.label());
      outcome
          .failure()
          .ifPresentOrElse(
              failure -> setFailure(span, failure, outcome.label()),
              () -> setStatusCode(span, "OK"));
      span.end();
    };
  }

  private static void setServer(Span span, String endpoint) {
    span.setAttribute("etcd.endpoint", endpoint);
    Matcher tcp = TCP.matcher(endpoint);
    if (tcp.matches()) {
      span.setAttribute("server.address", tcp.group(1));
      span.setAttribute("server.port", Long.parseLong(tcp.group(2)));
    } else {
      span.setAttribute("server.address", endpoint.replaceFirst("^unix://", ""));
    }
  }

  private static void setFailure(Span span, Throwable failure, String label) {
    Optional<String> code = code(failure);
    setStatusCode(span, code.orElse("UNKNOWN"));
    span.setAttribute("error.type", code.orElse(failure.getClass().getName()));
    span.recordException(failure);
    span.setStatus(StatusCode.ERROR, label);
  }

  private static void setStatusCode(Span span, String code) {
    span.setAttribute("rpc.status_code", code);
    span.setAttribute("rpc.response.status_code", code);
  }

  private static Optional<String> code(Throwable failure) {
    if (failure instanceof EtcdException refused) {
      return Optional.of(refused.code().name());
    }
    return failure instanceof CancellationException ? Optional.of("CANCELLED") : Optional.empty();
  }
}
