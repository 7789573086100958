package io.cornerstone.server.sim;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Counts the elements of all collections and arrays reachable from a server object, grouped by the
 * field that holds them. Uses reflection, so that new collections are included automatically.
 */
final class HeldElements {
  private static final String SERVER = "io.cornerstone.server.";
  private static final String SIMULATOR = SERVER + "sim.";

  /** Reflection and names would otherwise take half of a simulation's time. */
  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          return new Layout(isOfServer(type), fieldsOf(type));
        }
      };

  private record Layout(boolean isOfServer, List<NamedField> fields) {}

  private record NamedField(String name, Field field) {}

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> open = new ArrayDeque<>();
  private final Map<String, Long> counts = new HashMap<>();

  private HeldElements() {}

  static Map<String, Long> of(Object root) {
    final HeldElements held = new HeldElements();
    held.visit("", root);
    while (!held.open.isEmpty()) {
      held.visitFields(held.open.remove());
    }
    return new TreeMap<>(held.counts);
  }

  private void visitFields(Object object) {
    for (NamedField named : LAYOUTS.get(object.getClass()).fields()) {
      try {
        visit(named.name(), named.field().get(object));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void visit(String holder, @Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      visitAll(holder, map, map.keySet());
      map.values().forEach(element -> visit(holder, element));
    } else if (value instanceof Collection<?> collection) {
      visitAll(holder, collection, collection);
    } else if (value instanceof Object[] array) {
      visitAll(holder, array, Arrays.asList(array));
    } else if (value instanceof AtomicReference<?> reference) {
      visit(holder, reference.get());
    } else if (value != null && LAYOUTS.get(value.getClass()).isOfServer() && seen.add(value)) {
      open.add(value);
    }
  }

  private void visitAll(String holder, Object container, Collection<?> elements) {
    if (seen.add(container)) {
      counts.merge(holder, (long) elements.size(), Long::sum);
      elements.forEach(element -> visit(holder, element));
    }
  }

  private static boolean isOfServer(Class<?> type) {
    return type.getName().startsWith(SERVER) && !type.getName().startsWith(SIMULATOR);
  }

  private static List<NamedField> fieldsOf(Class<?> type) {
    final List<NamedField> found = new ArrayList<>();
    for (Class<?> at = type; at != null && isOfServer(at); at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          found.add(new NamedField(nameOf(field), field));
        }
      }
    }
    return found;
  }

  /** Removes the number from the class names of lambdas, which differs between runs. */
  private static String nameOf(Field field) {
    return field.getDeclaringClass().getName().substring(SERVER.length()).replaceAll("/.*", "")
        + "."
        + field.getName();
  }
}
