package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.MapMaker;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.internal.Acquisition;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import io.cornerstone.recipes.lock.internal.thread.JointThreadLock;
import io.cornerstone.recipes.lock.internal.thread.ThreadLock;
import io.cornerstone.recipes.lock.internal.thread.ThreadReadWriteLock;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The reentrant locks of one coordinator. Thread-safe. */
final class NamedLocks {
  private final Context context;

  // One object for each name, as long as anything refers to it. A lock that is held does.
  private final Map<String, ThreadLock<Acquisition>> locks = weakValues();
  private final Map<String, ThreadLock<Acquisition>> cohortLocks = weakValues();
  private final Map<String, ThreadReadWriteLock<Acquisition>> readWriteLocks = weakValues();

  NamedLocks(Context context) {
    this.context = context;
  }

  private static <V> Map<String, V> weakValues() {
    return new MapMaker().concurrencyLevel(1).weakValues().makeMap();
  }

  CoordinatedLock lock(String name) {
    return new CoordinatedLock(context, name, threadLock(name));
  }

  private ThreadLock<Acquisition> threadLock(String name) {
    return locks.computeIfAbsent(
        Arguments.requireName(name),
        absent -> ThreadLock.exclusive(ClusterLock.mutex(context, name)));
  }

  CoordinatedAccess locks(Collection<String> names) {
    List<String> distinct =
        requireNonNull(names, "names").stream()
            .map(Arguments::requireName)
            .distinct()
            .sorted()
            .toList();
    Arguments.requireInRange(distinct.size(), 1, MultiLock.NAMES_MAX, "the number of names");
    if (distinct.size() == 1) {
      return lock(distinct.get(0));
    }
    ClusterLock cluster = ClusterLock.several(context, distinct);
    return new CoordinatedAccess(
        context,
        cluster,
        new JointThreadLock<>(
            cluster, distinct.stream().map(this::threadLock).toList(), Acquisition::combine));
  }

  CoordinatedAccess cohortLock(String name) {
    ClusterLock cluster = ClusterLock.cohort(context, name);
    return new CoordinatedAccess(
        context, cluster, cohortLocks.computeIfAbsent(name, absent -> ThreadLock.ungated(cluster)));
  }

  CoordinatedReadWriteLock readWriteLock(String name) {
    ThreadReadWriteLock<Acquisition> lock =
        readWriteLocks.computeIfAbsent(
            Arguments.requireName(name),
            absent ->
                new ThreadReadWriteLock<>(
                    ClusterLock.read(context, name), ClusterLock.write(context, name)));
    return new CoordinatedReadWriteLock(context, name, lock);
  }
}
