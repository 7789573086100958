package io.cornerstone.benchmarks.embedded;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;

/**
 * The least work that replicates a log among three processes and syncs it on each. Process 0 always
 * leads, and no fault is handled. An entry is a number, padded to the size of a lock's transaction.
 */
final class FloorLog {
  static final int PROCESSES = 3;
  static final int LEADER = 0;

  private static final int ENTRY_BYTES = 200;

  /** The file is written in a circle, so that no sync has to allocate blocks. */
  private static final int FILE_ENTRIES = 100_000;

  private enum Kind {
    PROPOSE(ENTRY_BYTES),
    APPEND(ENTRY_BYTES),
    SYNCED(0),
    COMMITTED(0);

    private final int padding;

    Kind(int padding) {
      this.padding = padding;
    }
  }

  private final int self;
  private final Map<Integer, Socket> peers;
  private final FileChannel file;
  private final IntConsumer apply;
  private final Semaphore unsynced = new Semaphore(0);
  private final List<Integer> entries = new ArrayList<>();
  private final int[] syncedCounts = new int[PROCESSES];
  private int committedCount;

  /**
   * @param peers the connections of the leader to the followers, or of a follower to the leader
   * @param apply receives each committed entry
   */
  FloorLog(int self, Map<Integer, Socket> peers, FileChannel file, IntConsumer apply) {
    this.self = self;
    this.peers = peers;
    this.file = file;
    this.apply = apply;
  }

  /** Fills the file and starts the threads, which run until the process ends. */
  void start() throws IOException {
    file.write(ByteBuffer.allocate(FILE_ENTRIES * ENTRY_BYTES));
    file.force(true);
    peers.forEach((peer, socket) -> startThread("socket", () -> read(peer, socket)));
    startThread("disk", this::sync);
  }

  void propose(int entry) {
    tellLeader(Kind.PROPOSE, entry);
  }

  private void read(int peer, Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    Kind[] kinds = Kind.values();
    for (int code = in.read(); code >= 0; code = in.read()) {
      int value = in.readInt();
      in.skipNBytes(kinds[code].padding);
      handle(peer, kinds[code], value);
    }
  }

  private void sync() throws IOException {
    for (int synced = 0; ; ) {
      unsynced.acquireUninterruptibly();
      int count = 1 + unsynced.drainPermits();
      long position = (long) (synced % FILE_ENTRIES) * ENTRY_BYTES;
      file.write(ByteBuffer.allocate(count * ENTRY_BYTES), position);
      file.force(false);
      synced += count;
      tellLeader(Kind.SYNCED, synced);
    }
  }

  private synchronized void tellLeader(Kind kind, int value) {
    if (self == LEADER) {
      handle(self, kind, value);
    } else {
      send(kind, value);
    }
  }

  private synchronized void handle(int from, Kind kind, int value) {
    switch (kind) {
      case PROPOSE -> broadcast(Kind.APPEND, value);
      case APPEND -> {
        entries.add(value);
        unsynced.release();
      }
      case SYNCED -> {
        syncedCounts[from] = value;
        int[] sorted = syncedCounts.clone();
        Arrays.sort(sorted);
        if (sorted[PROCESSES / 2] > committedCount) {
          broadcast(Kind.COMMITTED, sorted[PROCESSES / 2]);
        }
      }
      case COMMITTED -> {
        while (committedCount < value) {
          apply.accept(entries.get(committedCount++));
        }
      }
    }
  }

  private void broadcast(Kind kind, int value) {
    send(kind, value);
    handle(self, kind, value);
  }

  private void send(Kind kind, int value) {
    ByteBuffer message = ByteBuffer.allocate(1 + Integer.BYTES + kind.padding);
    message.put((byte) kind.ordinal()).putInt(value);
    try {
      for (Socket peer : peers.values()) {
        peer.getOutputStream().write(message.array());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private interface Loop {
    void run() throws IOException;
  }

  private static void startThread(String name, Loop loop) {
    Runnable task =
        () -> {
          try {
            loop.run();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    thread.start();
  }
}
