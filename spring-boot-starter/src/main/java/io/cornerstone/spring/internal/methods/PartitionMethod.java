package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.internal.work.RunningWork;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.spring.Partitioned;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** A method with {@link Partitioned}. */
final class PartitionMethod implements BackgroundMethod {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionMethod.class);

  private final Set<Activity> running = ConcurrentHashMap.newKeySet();
  private final Method method;
  private final String name;
  private final int count;

  PartitionMethod(
      Class<?> beanType, Method method, Partitioned annotation, Environment environment) {
    Methods.requireInterceptable(Partitioned.class, method);
    if (!Methods.isProcedure(method)
        || !takesPartition(SuspendMethods.parameters(method).toArray(Class<?>[]::new))) {
      throw Methods.refused(
          Partitioned.class,
          method,
          "the method must take an int and optionally a PartitionHold, and return void");
    }
    Methods.requireOwnCalls(
        Partitioned.class, method, beanType, "the work would not follow the partition's owner");
    Attributes attributes = new Attributes(Partitioned.class, method, environment);
    this.method = method;
    this.name = attributes.read(annotation.value(), Attributes::fixedName);
    this.count = attributes.read(annotation.count(), PartitionMethod::count);
  }

  private static boolean takesPartition(Class<?>[] types) {
    return (types.length == 1
            || (types.length == 2 && types[1].isAssignableFrom(PartitionHold.class)))
        && (types[0] == int.class || types[0] == Integer.class);
  }

  private static int count(String text) {
    int count = Attributes.number(text);
    var unused = Partitions.partitionOf("", count); // It knows the limits.
    return count;
  }

  @Override
  public Map<String, Object> settings() {
    return Map.of("count", count);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Supplier<Registration> bind(ConfigurableListableBeanFactory beans, String beanName) {
    BeanCall call = new BeanCall(beans, beanName, method);
    boolean isScoped = beans.containsBean(ScopedProxyUtils.getTargetBeanName(beanName));
    return () -> {
      Coordinator coordinator = beans.getBean(Coordinator.class);
      Partitions.Task task = (partition, hold) -> call.invokeUnder(hold, partition, hold);
      return coordinator.partitions(name, count, isScoped ? restartable(task, coordinator) : task)
          ::close;
    };
  }

  private Partitions.Task restartable(Partitions.Task task, Coordinator coordinator) {
    RunningWork work = new RunningWork(coordinator.client());
    return (partition, hold) -> {
      Activity activity = work.begin(name);
      running.add(activity); // Before the bean is looked up, so that no refresh is missed.
      try (Registration unused = activity.enter()) {
        task.run(partition, hold);
      } catch (Exception e) {
        if (!activity.wasInterrupted()) {
          throw e;
        }
        LOG.debug("partition {} of {} has stopped for a refresh", partition, name, e);
      } finally {
        running.remove(activity);
        activity.end();
        activity.clearInterrupt();
      }
    };
  }

  /**
   * Stops the running calls. The instance keeps their partitions, and so calls the method again.
   */
  void restart() {
    if (!running.isEmpty()) {
      LOG.info("the partitions of {} start again, because their bean was refreshed", name);
      running.forEach(Activity::interrupt);
    }
  }
}
