package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.grpc.ServiceNameResolverProvider;
import io.cornerstone.spring.cloud.CornerstoneDiscoveryAutoConfiguration;
import io.cornerstone.spring.shedlock.CornerstoneShedLockAutoConfiguration;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import jakarta.annotation.PostConstruct;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.function.ThrowingConsumer;

/** What happens while Boot starts an application, and while it shuts one down. */
@WithCluster
class StartIT {
  @EnableScheduling
  static class DueAtTheStart implements ApplicationRunner {
    private final Set<String> ran = ConcurrentHashMap.newKeySet();

    @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
    @LeaderOnly("daily")
    public void daily() {
      ran.add("daily");
    }

    @Override
    @LeaderOnly("runner")
    public void run(ApplicationArguments arguments) {
      ran.add("runner");
    }

    @EventListener(ApplicationReadyEvent.class)
    @LeaderOnly("ready")
    public void ready() {
      ran.add("ready");
    }

    @LeaderOnly("init")
    public void migrate() {
      ran.add("init");
    }

    public Set<String> ran() {
      return ran;
    }
  }

  record Migration(DueAtTheStart due) {
    @PostConstruct
    void migrate() {
      due.migrate();
    }
  }

  @Test
  @Timeout(120) // Far below the bound of the wait, so the second instance must see the first.
  void theLeaderRunsWhatIsDueAtTheStartAndAnotherInstanceDoesNot(TestNamespace keys) {
    Supplier<ConfigurableApplicationContext> start =
        () ->
            Contexts.application(keys, DueAtTheStart.class, Migration.class)
                .run("--cornerstone.call-timeout=10m");
    try (var first = start.get()) {
      Set<String> ran = first.getBean(DueAtTheStart.class).ran();
      assertThat(ran).contains("init", "runner", "ready");
      Contexts.until(() -> ran.contains("daily"));

      try (var second = start.get()) {
        assertThat(first.getBean(LeaderStatus.class).isLeader("daily")).isTrue();
        assertThat(second.getBean(LeaderStatus.class).isLeader("daily")).isFalse();
        assertThat(second.getBean(DueAtTheStart.class).ran()).isEmpty();
        assertThatThrownBy(() -> second.getBean(LeaderStatus.class).isLeader("dayly"))
            .hasMessageContaining("[daily, init, ready, runner]");
      }
    }
  }

  @Test
  void skipsACallAfterABoundedWaitWithoutTheCluster() {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone.call-timeout=50ms")
        .withBean(DueAtTheStart.class)
        .run(context -> {
          context.getBean(DueAtTheStart.class).migrate();
          assertThat(context.getBean(DueAtTheStart.class).ran()).isEmpty();
        });
  }

  static class Consuming {
    private final CompletableFuture<String> received = new CompletableFuture<>();

    @QueueListener("items")
    public void receive(String item) {
      received.complete(item);
    }

    public String received() throws Exception {
      return received.get(30, TimeUnit.SECONDS);
    }
  }

  private static SpringApplicationBuilder withRunner(
      SpringApplicationBuilder application, ThrowingConsumer<ConfigurableApplicationContext> body) {
    return application.initializers(context ->
        context
            .getBeanFactory()
            .registerSingleton("runner", (ApplicationRunner) arguments -> body.accept(context)));
  }

  private static boolean isConnected(ConfigurableApplicationContext context) {
    return context.getBeanFactory().containsSingleton("cornerstoneClient");
  }

  private static List<Thread> keepers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("cornerstone-keep-alive") && !thread.isDaemon())
        .toList();
  }

  @Test
  void listensOnlyWhenReadyAndThenKeepsTheJvmAlive(TestNamespace keys, Client client)
      throws Exception {
    List<Thread> others = keepers();
    try (Coordinator producer = Coordinator.of(client)) {
      producer.queue("items", Codec.UTF8).put("\"a\"");
    }

    try (var context =
        withRunner(
                Contexts.application(keys, Consuming.class),
                starting -> assertThat(isConnected(starting)).isFalse())
            .run("--cornerstone.ready-timeout=1h")) {
      assertThat(context.getBean(Consuming.class).received()).isEqualTo("a");
      assertThat(keepers()).anyMatch(thread -> !others.contains(thread));
    }

    Contexts.until(() -> others.containsAll(keepers()));
  }

  @Test
  void listensBesideARunnerThatDoesNotReturn(TestNamespace keys) {
    withRunner(
            Contexts.application(keys, Consuming.class),
            starting -> {
              starting.getBean(Coordinator.class).queue("items", Codec.UTF8).put("\"a\"");
              assertThat(starting.getBean(Consuming.class).received()).isEqualTo("a");
            })
        .run("--cornerstone.ready-timeout=10ms")
        .close();
  }

  static class PausingEarly {
    @Bean
    String pauser(QueueListeners listeners) {
      listeners.pause("items");
      return "paused";
    }

    @Bean
    @DependsOn("pauser")
    Object hidden() {
      return new Hidden();
    }
  }

  static class Hidden {
    @QueueListener("hidden")
    public void receive(String item) {}
  }

  @Test
  void anEarlyPauseLastsAndHidesNoLaterListener(TestNamespace keys) {
    try (var context = Contexts.application(keys, PausingEarly.class, Consuming.class).run()) {
      assertThat(context.getBean(QueueListeners.class).isPaused("items")).isTrue();
      assertThat(context.getBean(QueueListeners.class).isPaused("hidden")).isFalse();
    }
  }

  @Test
  void aListenerWithoutACodecEndsTheStartBeforeTheRunners(TestNamespace keys) {
    JsonCodecs broken =
        new JsonCodecs() {
          @Override
          public <T> Codec<T> ofType(Type type) {
            throw new IllegalArgumentException("no codec");
          }
        };
    SpringApplicationBuilder application =
        withRunner(
                Contexts.application(keys, Consuming.class),
                starting -> {
                  throw new AssertionError("the runner ran");
                })
            .initializers(context -> context.getBeanFactory().registerSingleton("codecs", broken));

    assertThatThrownBy(application::run).hasRootCauseMessage("no codec");
  }

  @Test
  void registersBesideARunnerThatDoesNotReturnIfToldSo(TestNamespace keys, Client client) {
    withRunner(
            Contexts.application(keys).sources(CornerstoneDiscoveryAutoConfiguration.class),
            starting ->
                Contexts.until(
                    () -> !client.kv().get(KeyRange.prefix("services/")).join().kvs().isEmpty()))
        .run(
            "--cornerstone.discovery.await-ready=false",
            "--cornerstone.discovery.host=127.0.0.1",
            "--cornerstone.discovery.port=1",
            "--cornerstone.discovery.drain-delay=0")
        .close();
  }

  @Test
  void doesNotConnectWithoutAUse(TestNamespace keys) {
    try (var context =
        Contexts.application(keys)
            .sources(
                CornerstoneShedLockAutoConfiguration.class,
                CornerstoneDiscoveryAutoConfiguration.class)
            .run("--management.endpoints.web.exposure.include=*")) {
      assertThat(isConnected(context)).isFalse();

      assertThat(context.getBean(ServiceNameResolverProvider.class).getDefaultScheme())
          .isEqualTo("etcd");
      assertThat(isConnected(context)).isTrue();
    }
  }

  @Test
  void discoveryListsOnlyAnInstanceThatAcceptsTraffic(TestNamespace keys, Client client) {
    Callable<Boolean> isListed =
        () -> !client.kv().get(KeyRange.prefix("services/shop/")).join().kvs().isEmpty();
    try (var context =
        withRunner(
                Contexts.application(keys).sources(CornerstoneDiscoveryAutoConfiguration.class),
                starting -> assertThat(isConnected(starting)).isFalse())
            .run(
                "--spring.application.name=shop",
                "--cornerstone.discovery.host=127.0.0.1",
                "--cornerstone.discovery.port=1",
                "--cornerstone.discovery.drain-delay=0")) {
      Contexts.until(isListed);

      AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
      Contexts.until(() -> !isListed.call());
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
      Contexts.until(isListed);

      @SuppressWarnings("unchecked")
      ServiceRegistry<Registration> registry = context.getBean(ServiceRegistry.class);
      Registration self = context.getBean(Registration.class);
      registry.setStatus(self, "OUT_OF_SERVICE");
      AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
      assertThat(registry.<String>getStatus(self)).isEqualTo("OUT_OF_SERVICE");
    }
  }

  @Test
  void closesTheClientAfterTheSchedulerOfTheApplication(TestNamespace keys, Client client) {
    CompletableFuture<SimpleLock> ofLastJob = new CompletableFuture<>();
    @SuppressWarnings("serial")
    ThreadPoolTaskScheduler scheduler =
        new ThreadPoolTaskScheduler() {
          @Override
          public void destroy() {
            ofLastJob.thenAccept(SimpleLock::unlock).getNow(null);
            super.destroy();
          }
        };
    Contexts.on(keys)
        .withConfiguration(AutoConfigurations.of(CornerstoneShedLockAutoConfiguration.class))
        .withBean(TaskScheduler.class, () -> scheduler)
        .run(context ->
            ofLastJob.complete(
                context
                    .getBean(LockProvider.class)
                    .lock(
                        new LockConfiguration(
                            Instant.now(), "report", Duration.ofHours(2), Duration.ZERO))
                    .orElseThrow()));

    assertThat(client.kv().get("shedlock/report").join().kvs()).isEmpty();
  }
}
