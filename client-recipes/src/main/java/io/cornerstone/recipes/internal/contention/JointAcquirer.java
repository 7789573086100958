package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a hold that consists of several keys, all of them or none.
 *
 * <p>One transaction creates all keys, so they have the same create revision. Two contenders are
 * therefore in the same order in all queues that they share, and there is no deadlock.
 */
public final class JointAcquirer implements Contention<Hold> {
  private final Client client;
  private final Supplier<Entry> entries;

  /** One request: the keys to create, and the actions when it is admitted or withdrawn. */
  public interface Entry {
    /** The keys to create, none of which exists yet. */
    CompletableFuture<List<Part>> open();

    /** Makes the hold once all keys are admitted. */
    Hold admitted(List<OwnedKey> keys);

    /** The request ended without a hold. Its keys are deleted by then, or soon. */
    default void withdrawn() {}
  }

  /** One key, and the queue that it joins. */
  public record Part(QueueRule rule, ContenderKey place) {}

  /**
   * @param entries makes the entry of each request
   */
  public JointAcquirer(Client client, Supplier<Entry> entries) {
    this.client = client;
    this.entries = entries;
  }

  @Override
  public CompletableFuture<Hold> acquire() {
    return new Request<Hold>(entries.get(), hold -> hold, null).start();
  }

  @Override
  public CompletableFuture<Hold> acquire(Duration timeout) {
    Timeouts.requirePositive(timeout);
    CompletableFuture<Hold> result = acquire();
    limit(result, timeout);
    return result;
  }

  @Override
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    CompletableFuture<Optional<Hold>> result =
        new Request<Optional<Hold>>(entries.get(), Optional::of, Optional::empty).start();
    limit(result, client.config().callTimeout());
    return result;
  }

  private void limit(CompletableFuture<?> result, Duration timeout) {
    Timeouts.limit(
        client,
        result,
        timeout,
        () -> result.completeExceptionally(new TimeoutException("not acquired within " + timeout)));
  }

  /** The caller may complete the result at any time, for example by cancelling it. */
  private final class Request<T> {
    private final Entry entry;
    private final Function<Hold, T> whenAdmitted;
    private final @Nullable Supplier<T> whenBlocked; // Null for a request that waits.
    private final CompletableFuture<T> result = new CompletableFuture<>();

    Request(Entry entry, Function<Hold, T> whenAdmitted, @Nullable Supplier<T> whenBlocked) {
      this.entry = entry;
      this.whenAdmitted = whenAdmitted;
      this.whenBlocked = whenBlocked;
    }

    CompletableFuture<T> start() {
      var unused =
          entry
              .open()
              .whenComplete(
                  (parts, failure) -> {
                    if (failure == null && !result.isDone()) {
                      enter(parts);
                    } else {
                      end(failure);
                    }
                  });
      return result;
    }

    private void enter(List<Part> parts) {
      List<ContenderKey> places = parts.stream().map(Part::place).toList();
      var unused =
          ContenderKey.enter(
                  places, List.of(), failure -> result.isDone() || over(places).isPresent())
              .whenComplete(
                  (entered, failure) -> {
                    if (failure == null && !result.isDone()) {
                      contend(parts, ContenderKey.createRevision(entered));
                    } else {
                      places.forEach(ContenderKey::abandon);
                      end(over(places).<Throwable>map(Session::expired).orElse(failure));
                    }
                  });
    }

    private static Optional<Session> over(List<ContenderKey> places) {
      return places.stream()
          .map(ContenderKey::session)
          .filter(session -> session.state().isFinal())
          .findFirst();
    }

    /** Waits in all queues at once. Each contender removes its key unless it is admitted. */
    private void contend(List<Part> parts, long enteredAt) {
      boolean waits = whenBlocked == null;
      List<CompletableFuture<Optional<OwnedKey>>> admissions = new ArrayList<>();
      for (Part part : parts) {
        var admission = Contender.entered(part.rule(), part.place(), enteredAt, waits).start();
        admissions.add(admission);
        var unused =
            admission.whenComplete(
                (key, failure) -> {
                  if (failure != null) { // Ends the others, too.
                    result.completeExceptionally(Retry.unwrap(failure));
                  }
                });
      }
      var unusedEnd =
          result.whenComplete((done, failure) -> admissions.forEach(other -> other.cancel(true)));
      var unused =
          CompletableFuture.allOf(admissions.toArray(CompletableFuture<?>[]::new))
              .whenComplete((done, failure) -> decided(admissions, failure));
    }

    private void decided(
        List<CompletableFuture<Optional<OwnedKey>>> admissions, @Nullable Throwable failure) {
      List<OwnedKey> keys =
          admissions.stream()
              .filter(admission -> !admission.isCompletedExceptionally())
              .flatMap(admission -> admission.join().stream())
              .toList();
      if (keys.size() < admissions.size() || result.isDone()) {
        CompletableFuture<?>[] releases =
            keys.stream().map(OwnedKey::release).toArray(CompletableFuture<?>[]::new);
        if (result.isDone()) {
          end(failure);
        } else {
          Contender.afterRemoval(client, CompletableFuture.allOf(releases), () -> end(failure));
        }
        return;
      }
      Hold hold = entry.admitted(keys);
      if (!result.complete(whenAdmitted.apply(hold))) {
        hold.release();
      }
    }

    private void end(@Nullable Throwable failure) {
      entry.withdrawn();
      if (failure != null) {
        result.completeExceptionally(Retry.unwrap(failure));
      } else if (whenBlocked != null) {
        result.complete(whenBlocked.get());
      }
    }
  }
}
