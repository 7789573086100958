package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.spring.Partitioned;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** A method with {@link Partitioned}. */
final class PartitionMethod implements BackgroundMethod {
  private static final Log LOG = Log.of(PartitionMethod.class);

  private final Set<Execution> running = ConcurrentHashMap.newKeySet();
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
    var _ = Partitions.partitionOf("", count); // It knows the limits.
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
    Partitions.Task task =
        (partition, hold) -> {
          Execution run = Objects.requireNonNull(Execution.current());
          running.add(run); // Before the bean is looked up, so that no refresh is missed.
          try {
            call.invokeUnder(hold, partition, hold);
          } finally {
            running.remove(run);
          }
        };
    return () -> beans.getBean(Coordinator.class).partitions(name, count, task)::close;
  }

  /**
   * Stops the running calls. The instance keeps their partitions, and so calls the method again.
   */
  void restart() {
    if (!running.isEmpty()) {
      LOG.info("the partitions of {} start again, because their bean was refreshed", name);
      running.forEach(run -> run.stop(Execution.Reason.CANCELLED));
    }
  }
}
