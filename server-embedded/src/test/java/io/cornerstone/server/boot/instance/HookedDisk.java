package io.cornerstone.server.boot.instance;

import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.FileDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Real files, with a hook that may count, wait or throw before each operation. */
final class HookedDisk {
  interface Hook {
    /**
     * @param operation the name of a method of {@link Disk} or {@link DiskFile}
     */
    void before(String operation, Path path) throws IOException;
  }

  private volatile Hook hook = (operation, path) -> {};

  Disk disk() {
    return hooked(Disk.class, new FileDisk(), null);
  }

  void set(Hook next) {
    hook = next;
  }

  /** Runs a hook before the next such operation on a path that contains this text. */
  void once(String operation, String text, Hook action) {
    final AtomicBoolean isDue = new AtomicBoolean(true);
    set((name, path) -> {
      if (name.equals(operation) && path.toString().contains(text) && isDue.getAndSet(false)) {
        action.before(name, path);
      }
    });
  }

  private <T> T hooked(Class<T> type, T target, @Nullable Path file) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              final Path path = arguments != null && arguments[0] instanceof Path own ? own : file;
              if (method.getName().equals("equals")) {
                return proxy == arguments[0];
              } else if (path != null && method.getDeclaringClass() != Object.class) {
                hook.before(method.getName(), path);
              }
              try {
                final Object result = method.invoke(target, arguments);
                return result instanceof DiskFile opened
                    ? hooked(DiskFile.class, opened, path)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }
}
