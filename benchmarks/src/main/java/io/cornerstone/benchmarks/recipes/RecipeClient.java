package io.cornerstone.benchmarks.recipes;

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

  /** Returns a step that acquires a fair lock and releases it. */
  Step lock(String name);

  /** As {@link #lock}, with the best lock for a step that several threads run. */
  Step lockOfThreads(String name);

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

  /** Opens a cache of all nodes under a name and returns when it is filled. */
  void follow(String name, Runnable onChange) throws Exception;

  /** Ends the session and thereby everything that the client holds. */
  @Override
  void close() throws Exception;
}
