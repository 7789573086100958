package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Retry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Generates unique numbers for any number of processes. The numbers of one generator increase, with
 * gaps. There is no order between generators.
 *
 * <p>A generator reserves a block of numbers with one request, and returns them without further
 * requests. The rest of a block is lost when the process ends. Thread-safe.
 *
 * <p>After a restore of the cluster from a backup, a generator continues above its own numbers, but
 * may return those that others have returned since the backup.
 */
public final class IdGenerator {
  private final Client client;
  private final Counter reserved;
  private final int blockSize;
  private final Object lock = new Object();
  // Guarded by the lock.
  private final Queue<CompletableFuture<Long>> waiting = new ArrayDeque<>(); // For a reservation.
  private long next = 1;
  private long last;

  /**
   * Creates a generator. Sends no request.
   *
   * @param name the key that counts the reserved numbers; not empty
   * @param blockSize the number of numbers that one request reserves; positive
   */
  public IdGenerator(Client client, String name, int blockSize) {
    Arguments.requirePositive(blockSize, "blockSize");
    this.client = requireNonNull(client, "client");
    this.reserved = new Counter(client, name);
    this.blockSize = blockSize;
  }

  /** The next number, 1 or more. */
  public CompletableFuture<Long> next() {
    CompletableFuture<Long> number = new ParkingFuture<>();
    synchronized (lock) {
      if (next <= last) {
        return ParkingFuture.completedFuture(next++);
      }
      waiting.add(number);
      if (waiting.size() > 1) {
        return number; // A reservation is in progress.
      }
    }
    reserve(blockSize);
    return number;
  }

  private void reserve(long count) {
    var _ =
        Retry.untilAnswered(
                client,
                () -> reserved.add(count),
                // After an unknown outcome, a block remains unused at worst.
                failure -> !(failure instanceof IndeterminateException))
            .whenComplete((end, failure) -> {
              if (failure == null) {
                reserved(end);
              } else {
                failed(failure);
              }
            });
  }

  private void reserved(long end) {
    List<Runnable> answers = new ArrayList<>();
    boolean isShort;
    long behind; // Positive if the counter went back.
    synchronized (lock) {
      behind = Math.max(0, last - end);
      next = Math.max(last, end - blockSize) + 1;
      last = Math.max(last, end);
      while (next <= last && !waiting.isEmpty()) {
        CompletableFuture<Long> first = waiting.remove();
        long number = next++;
        answers.add(() -> first.complete(number));
      }
      isShort = !waiting.isEmpty();
    }
    if (isShort) {
      reserve(behind + blockSize); // First, since the callers' callbacks may block.
    }
    answers.forEach(Runnable::run);
  }

  private void failed(Throwable failure) {
    List<CompletableFuture<Long>> failed;
    synchronized (lock) {
      failed = List.copyOf(waiting);
      waiting.clear();
    }
    failed.forEach(number -> number.completeExceptionally(failure));
  }
}
