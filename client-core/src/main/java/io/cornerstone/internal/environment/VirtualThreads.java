package io.cornerstone.internal.environment;

import java.lang.reflect.Method;
import java.util.Optional;

/** Recognizes virtual threads. This code is compiled for Java 17, which does not know them. */
final class VirtualThreads {
  private static final Optional<Method> IS_VIRTUAL = findIsVirtual();

  private VirtualThreads() {}

  private static Optional<Method> findIsVirtual() {
    try {
      return Optional.of(Thread.class.getMethod("isVirtual"));
    } catch (NoSuchMethodException e) {
      return Optional.empty();
    }
  }

  static boolean isVirtual(Thread thread) {
    try {
      return IS_VIRTUAL.isPresent() && (Boolean) IS_VIRTUAL.get().invoke(thread);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Thread.isVirtual has failed", e);
    }
  }
}
