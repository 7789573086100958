package io.cornerstone.client.observe.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.protocol.StatusCode;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OpenTelemetryObserverTest {
  private static final String ENDPOINT = "https://etcd.example:2379";

  @Test
  void aSpanHasTheAttributesOfTheConventionsAndOurOwn() {
    assertThat(attributes(ENDPOINT, null))
        .isEqualTo(
            Map.ofEntries(
                Map.entry("rpc.system.name", "grpc"),
                Map.entry("rpc.method", "etcdserverpb.KV/Put"),
                Map.entry("rpc.status_code", "OK"),
                Map.entry("server.address", "etcd.example"),
                Map.entry("server.port", 2379L),
                Map.entry("rpc.system", "grpc"),
                Map.entry("rpc.service", "etcdserverpb.KV"),
                Map.entry("rpc.response.status_code", "OK"),
                Map.entry("etcd.endpoint", ENDPOINT),
                Map.entry("etcd.attempts", 1L),
                Map.entry("etcd.outcome", "ok")));
  }

  @Test
  void theAddressIsAHostOrASocketFile() {
    assertThat(attributes("http://[::1]:80", null))
        .containsEntry("server.address", "::1")
        .containsEntry("server.port", 80L);
    assertThat(attributes("http://etcd_1:80", null)).containsEntry("server.address", "etcd_1");
    assertThat(attributes("unix:///run/etcd:1", null))
        .containsEntry("server.address", "/run/etcd:1")
        .doesNotContainKey("server.port");
    assertThat(attributes(null, null)).doesNotContainKeys("server.address", "server.port");
  }

  @Test
  void aFailureHasAStatusCodeAndAType() {
    assertThat(attributes(ENDPOINT, new EtcdException(StatusCode.NOT_FOUND, null, "no lease")))
        .containsEntry("rpc.status_code", "NOT_FOUND")
        .containsEntry("rpc.response.status_code", "NOT_FOUND")
        .containsEntry("error.type", "NOT_FOUND");
    assertThat(attributes(ENDPOINT, new IndeterminateException(StatusCode.UNAVAILABLE, null, "")))
        .containsEntry("error.type", "UNAVAILABLE")
        .containsEntry("etcd.outcome", "indeterminate");
    assertThat(attributes(ENDPOINT, new CancellationException()))
        .containsEntry("rpc.status_code", "CANCELLED")
        .containsEntry("rpc.response.status_code", "CANCELLED")
        .containsEntry("error.type", "CANCELLED");
    assertThat(attributes(ENDPOINT, new IllegalStateException()))
        .containsEntry("rpc.status_code", "UNKNOWN")
        .containsEntry("rpc.response.status_code", "UNKNOWN")
        .containsEntry("error.type", "java.lang.IllegalStateException");
  }

  private static Map<Object, Object> attributes(
      @Nullable String endpoint, @Nullable Throwable failure) {
    Map<Object, Object> attributes = new HashMap<>();
    new OpenTelemetryObserver(recording(OpenTelemetry.class, attributes))
        .callStarted("etcdserverpb.KV/Put")
        .ended(new CallOutcome(Optional.ofNullable(endpoint), 1, Optional.ofNullable(failure)));
    return attributes;
  }

  private static <T> T recording(Class<T> type, Map<Object, Object> attributes) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("setAttribute")) {
            attributes.put(arguments[0], arguments[1]);
          }
          Class<?> answer = method.getReturnType();
          return answer.isInterface() ? recording(answer, attributes) : null;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
