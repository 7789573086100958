package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.OwnThreads;
import io.cornerstone.client.internal.env.SystemEnv;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one client's channels. They start on first use. gRPC's shared threads are not
 * used, because they outlive their last channel by seconds, and then fail if a container has closed
 * their class loader.
 */
final class NetworkThreads {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkThreads.class);

  /** A connection uses one thread, and most clusters have three members. */
  private static final int THREADS_MAX = 3;

  /** Gives channels that have not terminated the time to close their connections. */
  private static final long QUIET_MILLIS = 100;

  private static final long END_MILLIS_MAX = 2000;

  /** Other users of Netty may keep its global thread busy, so it gets less time. */
  private static final int GLOBAL_WAITS_MAX = 20;

  private static final long GLOBAL_WAIT_MILLIS = 50;

  private final OwnThreads threads = new OwnThreads();
  private final ThreadPoolExecutor lookups = SystemEnv.lookupPool(threads, THREADS_MAX);
  private final EventLoopGroup loops;

  @SuppressWarnings("deprecation") // The successors of the groups are missing before gRPC 1.83.
  NetworkThreads() {
    int size = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());
    ThreadFactory factory = threads.tracking(new DefaultThreadFactory("cornerstone-network", true));
    loops =
        Epoll.isAvailable()
            ? new EpollEventLoopGroup(size, factory)
            : new NioEventLoopGroup(size, factory);
  }

  EventLoopGroup loops() {
    return loops;
  }

  /** The type of TCP channels that fits {@link #loops}. */
  Class<? extends Channel> socketType() {
    return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /** Runs the tasks that block. */
  Executor lookups() {
    return lookups;
  }

  /** Whether the caller runs on one of these threads, and so must not wait for a channel. */
  boolean isCurrent() {
    return threads.isCurrent();
  }

  /** Lets the threads end when their channels have become quiet. Does not wait. */
  void endSoon() {
    shutdown(QUIET_MILLIS);
  }

  /** Ends the threads and waits for that for a limited time. All channels have terminated. */
  void end() {
    shutdown(0);
    threads.awaitEnd(TimeUnit.MILLISECONDS.toNanos(END_MILLIS_MAX));
    endGlobalThread();
  }

  private void shutdown(long quietMillis) {
    SystemEnv.endIdleThreads(lookups);
    Future<?> unused = loops.shutdownGracefully(quietMillis, END_MILLIS_MAX, TimeUnit.MILLISECONDS);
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
