package io.cornerstone.benchmarks.recipes;

import java.util.List;
import java.util.function.IntConsumer;

/**
 * A client with recipes under {@link RecipeLoad}. Each has its own connection and session, like a
 * process of its own. All methods block.
 */
public interface RecipeClient extends AutoCloseable {
  /** One step of a recipe, to be repeated. */
  @FunctionalInterface
  interface Step {
    void run() throws Exception;
  }

  /** A queue whose items are put first and taken later. */
  interface Backlog {
    /** Puts items; sends all requests at once. */
    void put(int count) throws Exception;

    /** Takes and acknowledges items, with as few requests as the recipe allows. */
    void take(int count) throws Exception;
  }

  /** A group or a service. The members and the listeners end with the client. */
  interface Members {
    /** A member of a group, or an instance of a service. */
    @FunctionalInterface
    interface Member {
      /** Changes the value; need not wait for the answer. */
      void update(byte[] value) throws Exception;
    }

    /** Adds a member that comes back after a lost session; does not wait for the answer. */
    Member join(byte[] value) throws Exception;

    /** Reports the number of members after each change. Returns when the first list is read. */
    void listen(IntConsumer onSize) throws Exception;
  }

  /** Returns a step that acquires a fair lock and releases it. */
  Step lock(String name);

  /** As {@link #lock}, with the best lock for a step that several threads run. */
  Step lockOfThreads(String name);

  /** As {@link #lock}, for the read side of a read-write lock. */
  Step readLock(String name);

  /** As {@link #lock}, for the write side of a read-write lock. */
  Step writeLock(String name);

  /** Returns a step that acquires several locks together and releases them. */
  Step locks(List<String> names);

  /** Returns a step that enters a double barrier and leaves it. */
  Step doubleBarrier(String name, int members);

  Members group(String name);

  Members service(String name);

  /** Returns a step that acquires a permit of a semaphore and releases it. */
  Step semaphore(String name, int permits);

  /** Returns a step that adds 1 to a counter. */
  Step counter(String name);

  /** As {@link #counter}, with the best counter for so many clients. Threads share the step. */
  Step shardedCounter(String name, int clients);

  /** Returns a step that puts an item into a queue, takes one and acknowledges it. */
  Step queue(String name);

  /** Returns a step that puts an item into a queue. */
  Step producer(String name);

  /** Handles the items of a queue one at a time in the background, until the client is closed. */
  void consume(String name, Runnable onItem);

  Backlog backlog(String name);

  /** Takes part in an election and returns when this client leads. */
  void campaign(String name) throws Exception;

  /** Returns the number of clients that take part in an election. */
  int candidates(String name) throws Exception;

  /** Writes the nodes {@code name/N} with {@code 0 <= N < count}; sends all requests at once. */
  void write(String name, int count, byte[] value) throws Exception;

  /** Changes the value of a node that exists. */
  void set(String node, byte[] value) throws Exception;

  /** Fills a cache of all nodes under a name, and returns a step that closes it. */
  Step follow(String name, Runnable onChange) throws Exception;

  /** Reads the configuration in a node, and reports its later changes. */
  void followConfig(String node, Runnable onChange) throws Exception;

  /** Ends the session and thereby everything that the client holds. */
  @Override
  void close() throws Exception;
}
