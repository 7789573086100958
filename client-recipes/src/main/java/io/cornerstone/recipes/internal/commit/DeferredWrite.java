package io.cornerstone.recipes.internal.commit;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.AfterCommitException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A write that waits for the commit of a database transaction. Its payload is already encoded.
 *
 * @param target as in "the queue orders"
 * @param request sends the write; the result completes in about one call timeout
 * @param item null unless it is a put. A late write to a timer could overtake a newer one.
 */
public record DeferredWrite(
    CommitSender sender,
    String target,
    Supplier<? extends CompletableFuture<?>> request,
    @Nullable Item item) {
  /** Well below the default limit of a request, which also holds the keys. */
  private static final int PAYLOAD_BYTES_MAX = 1 << 20;

  /**
   * The form of a put that can wait in the buffer.
   *
   * @param request starts the put without a time limit
   */
  public record Item(
      int bytes, boolean hasBoundedQueue, Supplier<? extends CompletableFuture<?>> request) {}

  /** Refuses a payload now that the cluster might refuse after the commit. */
  public static Bytes requireSendable(Bytes payload) {
    checkArgument(
        payload.size() <= PAYLOAD_BYTES_MAX,
        "a payload that follows a commit has at most %s bytes; store the data elsewhere, and pass its id: %s",
        PAYLOAD_BYTES_MAX,
        payload.size());
    return payload;
  }

  /**
   * Sends the writes of a committed transaction one by one, so that they keep their order and the
   * caller's trace. A failure ends that for its own target, such as a full queue. After a second
   * failure, the caller waits no more, and only the buffer takes further writes. An interrupt ends
   * nothing, and stays set.
   */
  public static void sendAll(List<DeferredWrite> writes) {
    Map<String, Throwable> failures = new LinkedHashMap<>();
    List<DeferredWrite> skipped = new ArrayList<>();
    for (DeferredWrite write : writes) {
      if (failures.containsKey(write.target)) {
        skipped.add(write);
      } else if (failures.size() < 2) {
        write.sender.sendOrBuffer(write).ifPresent(failure -> failures.put(write.target, failure));
      } else if (!write.sender.buffers(write)) {
        skipped.add(write);
      }
    }
    if (!failures.isEmpty()) {
      throw failed("the database has committed, but", failures, skipped);
    }
  }

  /** For a caller without a transaction. It can repeat the call, so nothing is buffered. */
  public void sendNow() {
    requireSent(sender.send(this));
  }

  /** For a callback after the end of a transaction, which nobody repeats. */
  public void sendOrBuffer() {
    requireSent(sender.sendOrBuffer(this));
  }

  private void requireSent(Optional<Throwable> failure) {
    if (failure.isPresent()) {
      throw failed("no transaction is open, and", Map.of(target, failure.get()), List.of());
    }
  }

  private static AfterCommitException failed(
      String situation, Map<String, Throwable> byTarget, List<DeferredWrite> skipped) {
    StringJoiner text = new StringJoiner("; ", situation + " ", "");
    byTarget.forEach((target, cause) ->
        text.add(
            "the write to %s has failed: %s"
                .formatted(target, cause.getMessage() == null ? cause : cause.getMessage())));
    if (!skipped.isEmpty()) {
      text.add("not sent: " + describe(skipped));
    }
    Iterator<Throwable> causes = byTarget.values().iterator();
    AfterCommitException failure = new AfterCommitException(text.toString(), causes.next());
    causes.forEachRemaining(failure::addSuppressed);
    return failure;
  }

  /** As in "2 writes to the queue orders, the topic news". */
  public static String describe(List<DeferredWrite> writes) {
    return writes.size()
        + (writes.size() == 1 ? " write to " : " writes to ")
        + writes.stream().map(DeferredWrite::target).distinct().collect(joining(", "));
  }
}
