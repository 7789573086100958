package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.OwnThreads;
import io.cornerstone.internal.net.HostLookups;
import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The threads of one client's channels: the shared event loops, and its own for lookups. */
final class NetworkThreads {
  private static final Log LOG = Log.of(NetworkThreads.class);

  private final OwnThreads threads = new OwnThreads();
  private final HostLookups lookups =
      new HostLookups(threads.daemons("cornerstone-lookup"), LOG::debug);
  private final EventLoops loops = EventLoops.acquire();
  private final AtomicBoolean isReleased = new AtomicBoolean();

  EventLoopGroup loops() {
    return loops.group();
  }

  /** The type of TCP channels that fits {@link #loops}. */
  Class<? extends Channel> socketType() {
    return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  HostLookups lookups() {
    return lookups;
  }

  /** Whether the caller runs on one of these threads, and so must not wait for a channel. */
  boolean isCurrent() {
    return threads.isCurrent() || loops.isCurrent();
  }

  /** Lets the threads end when their channels have become quiet. Does not wait. */
  void endSoon() {
    release(false);
  }

  /** Ends the threads and waits for that for a limited time. All channels have terminated. */
  void end() {
    release(true);
    threads.awaitEnd(TimeUnit.MILLISECONDS.toNanos(EventLoops.END_MILLIS_MAX));
  }

  private void release(boolean isTerminated) {
    lookups.endIdleThreads();
    if (isReleased.compareAndSet(false, true)) {
      loops.release(isTerminated);
    }
  }
}
