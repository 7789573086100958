package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** The client and the coordinator are lazy beans: the starter connects at their first use. */
public final class Connections {
  private Connections() {}

  /**
   * Looks a bean up at its first use, and keeps it, so that it is still at hand while the context
   * closes. Takes no lock, since the lookup can wait for a thread that is creating other beans.
   */
  public static <T> Supplier<T> lazily(ObjectProvider<T> bean) {
    AtomicReference<T> known = new AtomicReference<>();
    return () -> known.updateAndGet(found -> found == null ? bean.getObject() : found);
  }

  /**
   * Lets these beans, and all executors and schedulers, end before the coordinator and the client.
   * Spring sees no dependency in an annotation or a task, and could close the client first.
   */
  public static void closeAfter(ConfigurableListableBeanFactory beans, Set<String> users) {
    List<String> connections = namesOf(beans, Coordinator.class, Client.class);
    Set<String> needed = new HashSet<>();
    connections.forEach(name -> addWithDependencies(beans, name, needed));
    namesOf(beans, CornerstoneConnectionDetails.class)
        .forEach(name -> addWithDependencies(beans, name, needed));
    Set<String> earlier = new LinkedHashSet<>(users);
    earlier.addAll(namesOf(beans, Executor.class, TaskScheduler.class, SchedulingConfigurer.class));
    earlier.removeAll(needed);
    for (String connection : connections) {
      earlier.forEach(user -> beans.registerDependentBean(connection, user));
    }
  }

  private static List<String> namesOf(ConfigurableListableBeanFactory beans, Class<?>... types) {
    return Stream.of(types)
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, false)))
        .toList();
  }

  private static void addWithDependencies(
      ConfigurableListableBeanFactory beans, String name, Set<String> names) {
    if (names.add(name)) {
      for (String dependency : beans.getDependenciesForBean(name)) {
        addWithDependencies(beans, dependency, names);
      }
    }
  }
}
