package io.cornerstone.spring.internal;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Tells the coordinator that the context has begun to close. The coordinator itself closes last,
 * but executors refuse tasks from this event on, and pools close soon after it. So its leaders and
 * partitions end in a lifecycle phase, while the beans still work. A mere stop of the context
 * leaves them running, since nothing would start them again.
 */
public final class Shutdown
    implements ApplicationListener<ContextClosedEvent>, Ordered, SmartLifecycle {
  private final ConfigurableApplicationContext context;
  private final List<Coordinator> closing = new CopyOnWriteArrayList<>();
  private volatile boolean hasBegun;

  public Shutdown(ConfigurableApplicationContext context) {
    this.context = context;
  }

  public boolean hasBegun() {
    return hasBegun;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (!context.equals(event.getApplicationContext())) { // It also gets the events of children.
      return;
    }
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String name : beans.getBeanNamesForType(Coordinator.class, false, false)) {
      if (beans.containsSingleton(name) && isClosedWithContext(beans, name)) {
        Coordinator coordinator = beans.getBean(name, Coordinator.class);
        coordinator.prepareToClose();
        closing.add(coordinator);
      }
    }
    hasBegun = true;
  }

  /** A coordinator that several contexts share must go on working. */
  private static boolean isClosedWithContext(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsBeanDefinition(name)
        && !"".equals(beans.getBeanDefinition(name).getDestroyMethodName());
  }

  @Override
  public void start() {}

  @Override
  public boolean isRunning() {
    return !closing.isEmpty();
  }

  @Override
  public void stop() {
    closing.stream()
        .map(Coordinator::sessions)
        .filter(Objects::nonNull) // A mock has none.
        .forEach(sessions -> Lifecycle.of(sessions).endTerms());
    closing.clear();
  }

  @Override
  public int getPhase() {
    return Phases.TERMS;
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
