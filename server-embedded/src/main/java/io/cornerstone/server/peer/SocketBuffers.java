package io.cornerstone.server.peer;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.PooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.RecvByteBufAllocator;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;

/**
 * The network buffers of all {@link EventLoops}. The memory budget bounds the buffers in use, but
 * gRPC's own pool can hold four times as much, and then exceeds the JVM's limit of direct memory.
 * This one differs in two ways:
 *
 * <ul>
 *   <li>It has one arena. With one for each thread, each keeps the most that it has ever needed.
 *   <li>Large buffers are not pooled. They need so much contiguous room that the gaps between small
 *       ones would stay unused.
 * </ul>
 */
final class SocketBuffers extends PooledByteBufAllocator {
  static final SocketBuffers POOL = new SocketBuffers();

  static final int POOLED_BYTES_MAX = 256 << 10;

  // Chunks of 2 MiB, as in gRPC's pool.
  private static final int PAGE_BYTES = 8 << 10;
  private static final int CHUNK_ORDER = 8;

  // Free buffers of each size that a thread keeps. Each one keeps its chunk in the pool.
  private static final int SMALL_CACHED_MAX = 32;
  private static final int NORMAL_CACHED_MAX = 8;

  // Netty's defaults, but its buffers for reads also shrink below their first size.
  private static final int READ_BYTES_MIN = 2 << 10;
  private static final int READ_BYTES_MAX = 64 << 10;
  private static final int READS_IN_A_ROW_MAX = 16;

  SocketBuffers() {
    super(
        defaultPreferDirect(),
        /* nHeapArena= */ 1,
        /* nDirectArena= */ 1,
        PAGE_BYTES,
        CHUNK_ORDER,
        SMALL_CACHED_MAX,
        NORMAL_CACHED_MAX,
        /* useCacheForAllThreads= */ false);
  }

  /**
   * Chooses the size of the buffer for the next read from a socket. If it shrank to the size of
   * heartbeats, the next append would need several reads and a copy to join them.
   */
  static RecvByteBufAllocator readSizes() {
    return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_MIN, READ_BYTES_MAX)
        .maxMessagesPerRead(READS_IN_A_ROW_MAX);
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
    // Without Unsafe, which is the default, only a collection would free an unpooled buffer.
    return capacity <= POOLED_BYTES_MAX || !PlatformDependent.hasUnsafe()
        ? super.newDirectBuffer(capacity, capacityMax)
        : UnpooledByteBufAllocator.DEFAULT.directBuffer(capacity, capacityMax);
  }
}
