package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.QueueListeners;
import io.cornerstone.spring.internal.Connections;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.spring.internal.DeclaredWork;
import io.cornerstone.spring.internal.Phases;
import io.cornerstone.spring.internal.ReadyStart;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Runs the campaigns and the workers of annotated methods, once the application is ready. If
 * background work is off, it still checks and binds all methods, so that a wrong annotation fails
 * the start of every instance.
 */
final class AnnotatedWork implements SmartInitializingSingleton, SmartLifecycle, DeclaredWork {
  private static final Log LOG = Log.of(AnnotatedWork.class);
  private static final String REFRESH_SCOPE =
      "org.springframework.cloud.context.scope.refresh.RefreshScope";

  private final ConfigurableApplicationContext context;
  private final GuardAdvisor advisor;
  private final Elections elections;
  private final Workers workers;
  private final ReadyStart ready;
  private final Duration grace;
  private final boolean runsBackgroundWork;

  /** Null until all singletons exist, since their classes may be unknown before that. */
  private volatile @Nullable AnnotatedBeans found;

  private volatile List<Workers.Bound> background = List.of();

  /** Null while the context is stopped. */
  private volatile @Nullable CompletableFuture<Void> stopped;

  AnnotatedWork(
      ConfigurableApplicationContext context,
      GuardAdvisor advisor,
      CornerstoneProperties properties) {
    this.context = context;
    this.advisor = advisor;
    this.elections = advisor.elections();
    this.workers = new Workers(queue -> annotated().listensTo(queue));
    this.runsBackgroundWork = properties.background().enabled();
    this.ready =
        runsBackgroundWork
            ? ReadyStart.withTimeout(context, "listeners, jobs and campaigns", this::begin)
            : ReadyStart.withTimeout(context, "the connections to the cluster", this::connect);
    this.grace = properties.closeTimeout().dividedBy(2);
  }

  private AnnotatedBeans annotated() {
    AnnotatedBeans known = found;
    return known != null
        ? known
        : AnnotatedBeans.find(context.getBeanFactory(), context.getEnvironment(), advisor);
  }

  QueueListeners listeners() {
    return workers;
  }

  boolean isLeader(String election) {
    var _ = annotated(); // A bean can ask before the start has found the elections.
    return elections.isLeader(election);
  }

  @Override
  public List<Map<String, Object>> describe(Class<? extends Annotation> annotation) {
    return annotated().background().stream()
        .filter(each -> each.annotation() == annotation)
        .sorted(Comparator.comparing(each -> each.method().name()))
        .map(this::describe)
        .toList();
  }

  private Map<String, Object> describe(AnnotatedBeans.Background work) {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("name", work.method().name());
    entry.put("method", ClassUtils.getQualifiedMethodName(work.source()));
    entry.putAll(work.method().settings());
    if (work.method() instanceof ListenerMethod listener) {
      entry.put("paused", workers.isPaused(listener.name()));
    }
    return entry;
  }

  @Override
  public void afterSingletonsInstantiated() {
    found = annotated();
    if (!runsBackgroundWork) {
      LOG.info(
          "background work is off (cornerstone.background.enabled=false): this instance runs no jobs, listeners or partitions, and does not campaign for @LeaderOnly or Spring Integration");
    }
    Connections.closeAfter(context.getBeanFactory(), annotated().names());
    if (ClassUtils.isPresent(REFRESH_SCOPE, getClass().getClassLoader())) {
      RefreshedWork.follow(context, annotated());
    }
  }

  @Override
  public void start() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    background =
        annotated().background().stream()
            .map(each ->
                new Workers.Bound(each.method(), each.method().bind(beans, each.beanName())))
            .toList();
    stopped = new ParkingFuture<>();
    elections.start();
    if (!annotated().names().isEmpty()) {
      ready.start();
    }
  }

  private void begin() {
    connect(); // So that the first request does not wait for that.
    elections.campaign();
    workers.begin(background);
    if (!background.isEmpty()) {
      // The threads of the workers are daemons, and an application may have no others.
      CompletableFuture<Void> end = requireNonNull(stopped);
      CleanThreads.create("cornerstone-keep-alive", false, () -> Waiting.join(end)).start();
    }
  }

  private void connect() {
    if (!annotated().names().isEmpty()) {
      advisor.connect();
    }
  }

  @Override
  public void stop() {
    Waiting.join(closeAll());
  }

  @Override
  public void stop(Runnable callback) {
    var _ = closeAll().whenComplete((done, failure) -> callback.run());
  }

  /** Side by side: no worker takes new items while another one finishes. */
  private CompletableFuture<Void> closeAll() {
    ready.cancel();
    CompletableFuture<Void> end = requireNonNullElseGet(stopped, ParkingFuture::new);
    stopped = null;
    List<Registration> work = new ArrayList<>(workers.stop());
    elections.stop().forEach(campaign -> work.add(() -> campaign.end(grace)));
    Executor threads = task -> CleanThreads.create("cornerstone-stop", false, task).start();
    CompletableFuture<Void> closed =
        ParkingFuture.allOf(
                work.stream()
                    .map(each -> ParkingFuture.runAsync(each::close, threads))
                    .toArray(CompletableFuture<?>[]::new))
            .whenComplete((done, failure) -> end.complete(null));
    try {
      connect(); // Destroy methods may need locks, and Spring creates no beans for them.
    } catch (RuntimeException e) {
      LOG.debug("there is no coordinator for destroy methods", e);
    }
    return closed;
  }

  @Override
  public boolean isRunning() {
    return stopped != null;
  }

  @Override
  public int getPhase() {
    return Phases.WORK;
  }
}
