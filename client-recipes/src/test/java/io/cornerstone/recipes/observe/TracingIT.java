package io.cornerstone.recipes.observe;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.observe.Tracing.Adapter;
import io.cornerstone.recipes.observe.micrometer.MicrometerInterceptor;
import io.cornerstone.recipes.observe.opentelemetry.OpenTelemetryInterceptor;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.junit.WithCluster;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both adapters with a real tracer. */
@WithCluster
@Timeout(120)
class TracingIT {
  private static final Schedule NEVER = Schedule.onDemand();
  private static final Duration MOMENT = Duration.ofMillis(10);
  private static final QueueOptions TWICE =
      QueueOptions.DEFAULT.withDeliveriesMax(2).withBackoff(MOMENT, MOMENT);

  private static Coordinator open(Client client, WorkInterceptor interceptor) {
    return Coordinator.of(client, CoordinatorOptions.DEFAULT.withInterceptor(interceptor));
  }

  private static String attribute(SpanData span, String key) {
    return String.valueOf(span.getAttributes().get(AttributeKey.stringKey(key)));
  }

  private static String verdict(SpanData span) {
    boolean isError = span.getStatus().getStatusCode() == StatusCode.ERROR;
    return attribute(span, "work.outcome") + (isError ? " error" : "");
  }

  private static void fail() throws IOException {
    throw new IOException("no bank");
  }

  @ParameterizedTest
  @EnumSource
  void anItemStaysInItsTraceThroughADelayARetryAndAReplay(Adapter adapter, Client client)
      throws Exception {
    Tracing tracing = new Tracing(adapter);
    try (Coordinator producer = open(client, tracing.interceptor);
        Coordinator consumer = open(client, tracing.interceptor)) {
      CoordinatedQueue<String> queue = producer.queue("orders", Codec.UTF8, TWICE);
      Span request = tracing.request();
      try (Scope _ = request.makeCurrent()) {
        queue.put("7", ItemOptions.DEFAULT.withDelay(MOMENT));
      }
      AtomicInteger calls = new AtomicInteger();
      consumer
          .queue("orders", Codec.UTF8, TWICE)
          .onItem(
              1,
              order -> {
                if (calls.incrementAndGet() <= 2) {
                  fail();
                }
              });
      Eventually.holds(() -> queue.async().counts().join().dead() == 1);
      queue.replayAll();

      SpanData put = tracing.await("send orders", 1).get(0);
      assertThat(put.getKind()).isEqualTo(SpanKind.PRODUCER);
      assertThat(put.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
      assertThat(tracing.await("process orders", 3))
          .allSatisfy(item -> {
            assertThat(item.getKind()).isEqualTo(SpanKind.CONSUMER);
            assertThat(item.getTraceId()).isEqualTo(request.getSpanContext().getTraceId());
            assertThat(item.getParentSpanId()).isEqualTo(put.getSpanId());
            assertThat(item.getLinks()).hasSize(adapter == Adapter.OPEN_TELEMETRY ? 1 : 0);
          })
          .map(TracingIT::verdict)
          .containsExactly("failed error", "failed error", "ok");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void eachRunHasATraceOfItsOwn(Adapter adapter, Client client) {
    Tracing tracing = new Tracing(adapter);
    try (Scope _ = tracing.request().makeCurrent();
        Coordinator coordinator = open(client, tracing.interceptor)) {
      coordinator.schedule("bills", Schedule.every(Duration.ofSeconds(1)), run -> {});
      coordinator.runEvery("sweep", MOMENT, hold -> {});

      for (String name : List.of("periodic-job sweep", "job bills")) {
        assertThat(tracing.await(name, 2))
            .noneMatch(run -> run.getParentSpanContext().isValid())
            .map(SpanData::getTraceId)
            .doesNotHaveDuplicates();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void aLastingTaskHasNoSpanAndItsItemsHaveTheirOwn(Adapter adapter, Client client)
      throws Exception {
    Tracing tracing = new Tracing(adapter);
    CompletableFuture<Boolean> hasSpan = new CompletableFuture<>();
    try (Coordinator untraced = Coordinator.of(client);
        Coordinator coordinator = open(client, tracing.interceptor)) {
      coordinator.queue("stock", Codec.UTF8).put("traced");
      untraced.queue("stock", Codec.UTF8).put("untraced");
      coordinator.lead(
          "keeper",
          hold -> {
            hasSpan.complete(Span.current().getSpanContext().isValid());
            coordinator.queue("stock", Codec.UTF8).handleInOrder(item -> {});
          });

      List<SpanData> items = tracing.await("process stock", 2);
      assertThat(items.get(0).getParentSpanId())
          .isEqualTo(tracing.await("send stock", 1).get(0).getSpanId());
      assertThat(items.get(1).getParentSpanContext().isValid()).isFalse();
    }
    assertThat(hasSpan).isCompletedWithValue(false);
    assertThat(tracing.named("leader keeper")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void onceIsAStepOfItsCallerAlsoAfterAnError(Adapter adapter, Client client) {
    Tracing tracing = new Tracing(adapter);
    Span request = tracing.request();
    CoordinatedHold.Work<RuntimeException> broken =
        hold -> {
          throw new LinkageError("no class");
        };
    try (Scope _ = request.makeCurrent();
        Coordinator coordinator = open(client, tracing.interceptor)) {
      assertThatThrownBy(() -> coordinator.once("setup/17", broken)).hasMessage("no class");

      assertThat(Span.current().getSpanContext()).isEqualTo(request.getSpanContext());
    }
    SpanData once = tracing.await("once", 1).get(0);
    assertThat(once.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
    assertThat(attribute(once, "work.name")).isEqualTo("setup/17");
    assertThat(verdict(once)).isEqualTo("failed error");
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void workThatIsCutOffIsNoErrorButAFailedPutIs(Adapter adapter, Client client) throws Exception {
    Tracing tracing = new Tracing(adapter);
    CountDownLatch begun = new CountDownLatch(1);
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withInterceptor(tracing.interceptor)
            .withCloseTimeout(Duration.ofMillis(500));
    try (Coordinator coordinator = Coordinator.of(client, options)) {
      var queue = coordinator.queue("full", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(1));
      queue.put("first");
      assertThatThrownBy(() -> queue.put("second", ItemOptions.DEFAULT, MOMENT))
          .isInstanceOf(TimeoutException.class);
      queue.onItem(
          1,
          item -> {
            begun.countDown();
            new CountDownLatch(1).await();
          });
      begun.await();
    }
    assertThat(tracing.await("process full", 1)).map(TracingIT::verdict).containsOnly("cut-off");
    assertThat(tracing.await("send full", 2))
        .filteredOn(put -> put.getStatus().getStatusCode() == StatusCode.ERROR)
        .hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void aPostponedItemIsNoErrorAndKeepsItsTrace(Adapter adapter, Client client) throws Exception {
    Tracing tracing = new Tracing(adapter);
    AtomicInteger runs = new AtomicInteger();
    try (Coordinator coordinator =
        open(client, tracing.interceptor.around(WorkInterceptor.Invocation::proceed))) {
      var queue = coordinator.queue("later", Codec.UTF8);
      queue.put("7");
      queue.startWorker(
          1,
          item -> {
            switch (runs.incrementAndGet()) {
              case 1 -> throw new IOException(new PostponeException(MOMENT));
              case 2 -> item.postpone(MOMENT);
              default -> throw new PermanentFailureException("no", new PostponeException(MOMENT));
            }
            return List.of();
          });

      List<SpanData> spans = tracing.await("process later", 3);
      assertThat(spans)
          .map(TracingIT::verdict)
          .containsExactly("postponed", "postponed", "failed error");
      assertThat(spans)
          .map(SpanData::getTraceId)
          .containsOnly(tracing.await("send later", 1).get(0).getTraceId());
    }
  }

  /** Prometheus refuses a meter whose name it knows with other keys. */
  @ParameterizedTest
  @EnumSource(names = {"OPEN_TELEMETRY", "MICROMETER"})
  void eachKindShowsItsFailureAndMetersOfOneNameHaveTheSameKeys(Adapter adapter, Client client)
      throws Exception {
    Tracing tracing = new Tracing(adapter);
    var observer = client.observe(new MicrometerObserver(tracing.meters));
    try (observer;
        Coordinator coordinator = open(client, tracing.interceptor)) {
      coordinator.schedule("x1", NEVER, run -> fail()).runNow();
      coordinator.runEvery("x2", Duration.ofDays(1), hold -> fail());
      coordinator.queue("x3", Codec.UTF8).put("7");
      coordinator.queue("x3", Codec.UTF8).onItem(1, item -> fail());
      coordinator.partitions("x4", 1, (partition, hold) -> fail());
      coordinator.lead("x5", hold -> fail());
      coordinator.once("x6", hold -> {});

      for (String name :
          List.of("job x1", "periodic-job x2", "process x3", "partition x4", "leader x5")) {
        assertThat(verdict(tracing.await(name, 1).get(0))).as(name).isEqualTo("failed error");
      }
    }
    List<Meter.Id> ids = tracing.meters.getMeters().stream().map(Meter::getId).toList();
    assertThat(
            ids.stream().collect(groupingBy(Meter.Id::getName, mapping(TracingIT::keys, toSet()))))
        .allSatisfy((name, keys) -> assertThat(keys).as(name).hasSize(1));
    assertThat(ids)
        .filteredOn(id -> id.getName().matches("etcd.recipes.(work|puts).*"))
        .noneMatch(id -> id.getTags().toString().matches(".*x[1-6].*"));
  }

  private static List<String> keys(Meter.Id id) {
    return id.getTags().stream().map(Tag::getKey).toList();
  }

  @Test
  void withoutATracerAnItemHasNothingMore(Client client) throws Exception {
    ObservationRegistry withoutTracer = ObservationRegistry.create();
    withoutTracer.observationConfig().observationHandler(context -> true);
    WorkInterceptor both =
        new MicrometerInterceptor(withoutTracer)
            .around(new OpenTelemetryInterceptor(OpenTelemetry.noop()));
    try (Coordinator coordinator = open(client, both)) {
      assertThat(coordinator.queue("plain", Codec.UTF8).put("7")).matches(".*-p[0-9a-f]+");
    }
  }
}
