package io.cornerstone.protocol.library;

import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocal;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import io.grpc.netty.shaded.io.netty.util.internal.InternalThreadLocalMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The thread-local values that Netty's code creates on a thread of the user. On a thread of an
 * application server, they would keep the class loader of a closed application for ever.
 */
public final class NettyLocals implements AutoCloseable {
  private static final NettyLocals KEPT = new NettyLocals(false);
  private static final NettyLocals REMOVED = new NettyLocals(true);

  private static final @Nullable ClassLoader LOADER = FastThreadLocal.class.getClassLoader();
  private static final boolean IS_UNLOADABLE =
      LOADER != null && !LOADER.equals(ClassLoader.getSystemClassLoader());

  private final boolean isRemoved;

  private NettyLocals(boolean isRemoved) {
    this.isRemoved = isRemoved;
  }

  /**
   * Closing the result removes the values that this thread has got since. A thread that has some
   * already, or belongs to Netty, may be in the middle of using them, and keeps all.
   *
   * <p>Each large request has to build removed values again. So they also stay where their removal
   * frees nothing: Netty is on the class path, or the thread's own class keeps Netty's loader.
   */
  public static NettyLocals temporary() {
    Thread thread = Thread.currentThread();
    return !IS_UNLOADABLE
            || Objects.equals(thread.getClass().getClassLoader(), LOADER)
            || thread instanceof FastThreadLocalThread
            || InternalThreadLocalMap.getIfSet() != null
        ? KEPT
        : REMOVED;
  }

  @Override
  public void close() {
    if (isRemoved) {
      FastThreadLocal.removeAll();
    }
  }
}
