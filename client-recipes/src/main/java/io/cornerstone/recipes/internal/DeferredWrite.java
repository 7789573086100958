package io.cornerstone.recipes.internal;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.joining;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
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

/**
 * A write that waits for the commit of a database transaction. Its payload is already encoded.
 *
 * @param target as in "the queue orders"
 * @param request sends the write; the result completes in about one call timeout
 */
public record DeferredWrite(
    Client client, String target, Supplier<? extends CompletableFuture<?>> request) {
  /** Well below the default limit of a request, which also holds the keys. */
  private static final int PAYLOAD_BYTES_MAX = 1 << 20;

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
   * Sends writes one by one, so that they keep their order and the caller's trace. A failure ends
   * that for its own target, such as a full queue. A second failure ends it for all, so an outage
   * costs at most two timeouts. An interrupt does not, and stays set.
   */
  public static void sendAll(List<DeferredWrite> writes) {
    Map<String, Throwable> failures = new LinkedHashMap<>();
    List<DeferredWrite> skipped = new ArrayList<>();
    for (DeferredWrite write : writes) {
      if (failures.size() > 1 || failures.containsKey(write.target)) {
        skipped.add(write);
      } else {
        write.send().ifPresent(failure -> failures.put(write.target, failure));
      }
    }
    if (!failures.isEmpty()) {
      throw failed("the database has committed, but", failures, skipped);
    }
  }

  /** For a caller without a transaction. */
  public void sendNow() {
    Optional<Throwable> failure = send();
    if (failure.isPresent()) {
      throw failed("no transaction is open, and", Map.of(target, failure.get()), List.of());
    }
  }

  /** Returns the failure. */
  private Optional<Throwable> send() {
    try {
      CompletableFuture<?> sent = request.get();
      Deadline.never(client).awaitUninterruptibly(sent);
      sent.join();
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(Failures.unwrap(e));
    }
  }

  private static AfterCommitException failed(
      String situation, Map<String, Throwable> byTarget, List<DeferredWrite> skipped) {
    StringJoiner text = new StringJoiner("; ", situation + " ", "");
    byTarget.forEach(
        (target, cause) ->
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
