package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.micrometer.context.ContextRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;

/** Work leaves its tenant, user and MDC on a pooled thread. The next work must not see them. */
@Timeout(120)
class ContextLeakIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Careless.class);

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
  private static final ThreadLocal<List<String>> ROLES = ThreadLocal.withInitial(ArrayList::new);
  private static final String NOBODY = "null null null";

  /** What a piece of work has found on its thread. */
  record Visit(Thread thread, String found) {}

  static class Careless {
    private final BlockingQueue<Visit> visits = new LinkedBlockingQueue<>();

    public Visit next() throws InterruptedException {
      return visits.take();
    }

    @UnderLock("future")
    public <T> CompletableFuture<T> future(Supplier<CompletableFuture<T>> body) {
      return body.get();
    }

    @UnderLock("mono")
    public Mono<Visit> mono() {
      return Mono.just(visit());
    }

    @ScheduledJob(value = "job", onDemand = true)
    public void job() {
      visits.add(visit());
    }

    @QueueListener("items")
    public void item(String item) {
      visits.add(visit());
    }

    @TimerListener("timers")
    public void timer(String payload) {
      visits.add(visit());
    }
  }

  @BeforeAll
  static void register() {
    ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
    ContextRegistry.getInstance().registerThreadLocalAccessor("roles", ROLES);
  }

  @AfterAll
  static void unregister() {
    ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
    ContextRegistry.getInstance().removeThreadLocalAccessor("roles");
  }

  private static Visit visit() {
    SecurityContext security = SecurityContextHolder.getContext();
    String found = TENANT.get() + " " + security.getAuthentication() + " " + MDC.get("tenant");
    TENANT.set("anna-inc");
    security.setAuthentication(new TestingAuthenticationToken("anna", ""));
    MDC.put("tenant", "anna-inc");
    return new Visit(Thread.currentThread(), found);
  }

  /** Repeats the work until it has run on the same thread twice. */
  private static void assertAlwaysFinds(String expected, Callable<Visit> work) throws Exception {
    Set<Thread> used = new HashSet<>();
    Visit visit;
    do {
      visit = work.call();
      assertThat(visit.found()).isEqualTo(expected);
    } while (used.add(visit.thread()));
  }

  @Test
  void futuresAndMonosLeaveNothingBehind() throws Exception {
    Careless bean = APP.bean(Careless.class);

    assertAlwaysFinds(
        NOBODY, () -> bean.future(() -> CompletableFuture.completedFuture(visit())).get());
    assertAlwaysFinds(NOBODY, () -> bean.mono().block());
  }

  @Test
  void theThreadThatCompletesAFutureKeepsItsOwnTenant() throws Exception {
    CompletableFuture<String> work = new CompletableFuture<>();
    try {
      TENANT.set("caller");
      CompletableFuture<String> result = APP.bean(Careless.class).future(() -> work);
      Contexts.until(() -> work.getNumberOfDependents() > 0);
      TENANT.set("completer");

      work.complete("done");

      assertThat(result.get()).isEqualTo("done");
      assertThat(TENANT.get()).isEqualTo("completer");
    } finally {
      TENANT.remove();
    }
  }

  @Test
  void listenersTimersAndJobsLeaveNothingBehind() throws Exception {
    assertBackgroundIsClean(APP.bean(Careless.class), APP.other(), APP.bean(JsonCodecs.class));
  }

  @Test
  void theyLeaveNothingBehindOnTheApplicationsOwnCoordinator() {
    try (TestNamespace keys = TestNamespace.open();
        Client client = keys.newClient()) {
      Contexts.on(keys)
          .withBean(Coordinator.class, () -> Coordinator.of(client))
          .withBean(Careless.class)
          .run(context ->
              assertBackgroundIsClean(
                  context.getBean(Careless.class),
                  context.getBean(Coordinator.class),
                  context.getBean(JsonCodecs.class)));
    }
  }

  private static void assertBackgroundIsClean(
      Careless bean, Coordinator coordinator, JsonCodecs codecs) throws Exception {
    assertAlwaysFinds(
        NOBODY,
        () -> {
          coordinator.queue("items", codecs.of(String.class)).put("item");
          return bean.next();
        });
    assertAlwaysFinds(
        NOBODY,
        () -> {
          coordinator
              .timers("timers", codecs.of(String.class))
              .set(UUID.randomUUID().toString(), Schedule.at(Instant.now()), "payload");
          return bean.next();
        });
    CoordinatedJob job = coordinator.job("job");
    Contexts.until(() -> job.status().isPresent());
    assertAlwaysFinds(
        NOBODY,
        () -> {
          job.runNow();
          return bean.next();
        });
  }

  @Test
  void aHandlerWithoutAnAnnotationGetsNoValueThatAnEarlierOneHasChangedInPlace() throws Exception {
    BlockingQueue<Visit> visits = new LinkedBlockingQueue<>();
    CoordinatedQueue<String> queue = APP.bean(Coordinator.class).queue("plain", Codec.UTF8);
    Worker.Handler<String> handler =
        item -> {
          visits.add(new Visit(Thread.currentThread(), visit().found() + ROLES.get()));
          ROLES.get().add("admin");
          return List.of();
        };

    try (Registration _ = queue.startWorker(1, handler)) {
      assertAlwaysFinds(
          NOBODY + "[]",
          () -> {
            queue.put("item");
            return visits.take();
          });
    }
  }

  @Test
  void threadsThatAHandlerStartsInheritNoContextInWhichTheyShareAUser() throws Exception {
    BlockingQueue<Visit> visits = new LinkedBlockingQueue<>();
    CoordinatedQueue<String> queue = APP.bean(Coordinator.class).queue("forks", Codec.UTF8);
    Worker.Handler<String> handler =
        item -> {
          for (int i = 0; i < 2; i++) {
            Thread child = new Thread(() -> visits.add(visit()));
            child.start();
            child.join();
          }
          return List.of();
        };

    var before = SecurityContextHolder.getContextHolderStrategy();
    SecurityContextHolder.setStrategyName(SecurityContextHolder.MODE_INHERITABLETHREADLOCAL);
    try (Registration _ = queue.startWorker(1, handler)) {
      queue.put("item");

      assertThat(List.of(visits.take().found(), visits.take().found())).containsOnly(NOBODY);
    } finally {
      SecurityContextHolder.setContextHolderStrategy(before);
    }
  }

  @Test
  void onceKeepsTheTenantOfItsCaller() throws Exception {
    List<String> seen = new ArrayList<>();
    try {
      TENANT.set("caller");
      APP.bean(Coordinator.class).once("migration", hold -> seen.add(TENANT.get()));
    } finally {
      TENANT.remove();
    }

    assertThat(seen).containsExactly("caller");
  }
}
