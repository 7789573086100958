package io.cornerstone.spring.cloud;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.internal.Phases;
import io.cornerstone.spring.internal.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Publishes a {@link HeartbeatEvent} when the services change. A gateway then rebuilds its routes.
 */
final class Heartbeats implements SmartLifecycle {
  private static final Log LOG = Log.of(Heartbeats.class);
  private static final String GATEWAY_LISTENER =
      "org.springframework.cloud.gateway.route.RouteRefreshListener";

  /**
   * A gateway's rebuilds can overlap, and it keeps the routes of the one that ends last, which may
   * be the older one. So the last event is repeated: soon, and again after a slow lookup has ended.
   */
  private static final List<Integer> GATEWAY_DELAYS_SECONDS = List.of(0, 1, 30);

  private final ServiceViews views;
  private final DiscoveryProperties properties;
  private final ApplicationContext context;
  private final AtomicLong count = new AtomicLong();

  /** Listeners may block. One waiting event stands for all changes, and the idle thread ends. */
  private final ScheduledThreadPoolExecutor publisher;

  /** Guarded by this. */
  private final List<Future<?>> planned = new ArrayList<>();

  private volatile boolean isRunning;
  private volatile Registration watch = () -> {};

  Heartbeats(ServiceViews views, DiscoveryProperties properties, ApplicationContext context) {
    this.views = views;
    this.properties = properties;
    this.context = context;
    this.publisher =
        new ScheduledThreadPoolExecutor(
            1, task -> Threads.daemon("cornerstone-discovery", context.getClassLoader(), task));
    publisher.setRemoveOnCancelPolicy(true);
    publisher.setKeepAliveTime(1, TimeUnit.SECONDS);
    publisher.allowCoreThreadTimeOut(true);
  }

  @Override
  public void start() {
    isRunning = true;
    if (hasOurClient()
        && Objects.requireNonNullElseGet(properties.watchServices(), this::isGateway)) {
      List<Integer> delays = isGateway() ? GATEWAY_DELAYS_SECONDS : List.of(0);
      watch = views.watchAll(() -> plan(delays));
    }
  }

  /** Replaces the events that still wait. */
  private synchronized void plan(List<Integer> delaysSeconds) {
    planned.forEach(event -> event.cancel(false));
    planned.clear();
    if (isRunning) {
      for (int delay : delaysSeconds) {
        planned.add(publisher.schedule(this::publish, delay, TimeUnit.SECONDS));
      }
    }
  }

  private boolean hasOurClient() {
    return context.containsLocalBean("cornerstoneDiscoveryClient")
        || context.containsLocalBean("cornerstoneReactiveDiscoveryClient");
  }

  private boolean isGateway() {
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(GATEWAY_LISTENER, loader)
        && context.getBeanNamesForType(ClassUtils.resolveClassName(GATEWAY_LISTENER, loader)).length
            > 0;
  }

  /** Listeners ignore a value that equals the last one, which another registry may have counted. */
  private void publish() {
    try {
      if (isRunning) {
        context.publishEvent(new HeartbeatEvent(this, "cornerstone-" + count.incrementAndGet()));
      }
    } catch (RuntimeException e) {
      LOG.warn("a listener of HeartbeatEvent has failed", e);
    }
  }

  @Override
  public void stop() {
    isRunning = false;
    watch.close();
    plan(List.of());
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Phases.WORK;
  }
}
