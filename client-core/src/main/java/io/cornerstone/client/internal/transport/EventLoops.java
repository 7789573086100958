package io.cornerstone.client.internal.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.env.OwnThreads;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The event loops that all open clients share, since more loops than cores cost throughput. They
 * end with the last client. gRPC's shared loops are not used, because they outlive their last
 * channel by seconds, and then fail if a container has closed their class loader.
 */
final class EventLoops {
  private static final Log LOG = Log.of(EventLoops.class);

  /** A connection uses one thread, and most clusters have three members. */
  static final int THREADS_MAX = 3;

  /** Gives channels that have not terminated the time to close their connections. */
  private static final long QUIET_MILLIS = 100;

  static final long END_MILLIS_MAX = 2000;

  /** Other users of Netty may keep its global thread busy, so it gets less time. */
  private static final int GLOBAL_WAITS_MAX = 20;

  private static final long GLOBAL_WAIT_MILLIS = 50;

  @GuardedBy("EventLoops.class")
  private static @Nullable EventLoops shared;

  private final OwnThreads threads = new OwnThreads();
  private final EventLoopGroup group;

  @GuardedBy("EventLoops.class")
  private int users;

  @SuppressWarnings("deprecation") // The successors of the groups are missing before gRPC 1.83.
  private EventLoops() {
    int size = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());
    ThreadFactory own =
        threads.tracking(
            CleanThreads.around(new DefaultThreadFactory("cornerstone-network", true)));
    ThreadFactory factory =
        task -> {
          Thread thread = own.newThread(task);
          // The loop may outlive the application whose client has started it.
          thread.setContextClassLoader(EventLoops.class.getClassLoader());
          return thread;
        };
    // A conditional expression would name the common superclass, which older gRPC lacks.
    if (Epoll.isAvailable()) {
      group = new EpollEventLoopGroup(size, factory);
    } else {
      group = new NioEventLoopGroup(size, factory);
    }
  }

  /** Returns the loops. The caller must call {@link #release} once. */
  static synchronized EventLoops acquire() {
    EventLoops loops = shared;
    if (loops == null) {
      loops = new EventLoops();
      shared = loops;
    } else if (loops.users == 1) {
      // Starts the rest, so that no later client leaves more threads than it found.
      loops.group.forEach(loop -> loop.execute(() -> {}));
    }
    loops.users++;
    return loops;
  }

  EventLoopGroup group() {
    return group;
  }

  /** Whether the caller runs on one of the loops. */
  boolean isCurrent() {
    return threads.isCurrent();
  }

  /**
   * Ends the loops if this was their last user.
   *
   * @param isTerminated whether the user's channels have terminated; then this waits for the end
   */
  void release(boolean isTerminated) {
    synchronized (EventLoops.class) {
      if (--users > 0) {
        return;
      }
      shared = null;
    }
    Future<?> _ =
        group.shutdownGracefully(
            isTerminated ? 0 : QUIET_MILLIS, END_MILLIS_MAX, TimeUnit.MILLISECONDS);
    if (isTerminated) {
      threads.awaitEnd(TimeUnit.MILLISECONDS.toNanos(END_MILLIS_MAX));
      // Netty may create its global thread again, which would inherit the caller's thread-locals.
      threads.daemons("cornerstone-network-end").newThread(EventLoops::endGlobalThread).start();
      threads.awaitEnd(TimeUnit.MILLISECONDS.toNanos(END_MILLIS_MAX));
    }
  }

  /**
   * Netty reports the end of each loop on a global thread, which then waits a second for more work.
   * An interrupt ends that wait, and the thread exits unless it has other tasks.
   */
  private static void endGlobalThread() {
    GlobalEventExecutor global = GlobalEventExecutor.INSTANCE;
    try {
      // Repeated, because a task that is submitted while the thread exits starts another one.
      for (int i = 0; i < GLOBAL_WAITS_MAX; i++) {
        global.execute(() -> Thread.currentThread().interrupt());
        if (global.awaitInactivity(GLOBAL_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      LOG.debug("another thread is just starting the global thread of Netty", e);
    }
  }
}
