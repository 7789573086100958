package io.cornerstone.recipes.internal.ephemeral;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the keys of one request with one write, once each key has called {@link #join} or {@link
 * #skip}. If that write fails, each key goes on alone. Thread-safe.
 */
public final class JointDeletion {
  private final CompletableFuture<List<Op>> complete = new ParkingFuture<>();
  private final CompletableFuture<TxnResult> response;

  @GuardedBy("this")
  private final List<Op> deletions = new ArrayList<>();

  @GuardedBy("this")
  private int keysLeft;

  private JointDeletion(Client client, int keys) {
    this.keysLeft = keys;
    this.response = complete.thenCompose(all -> client.txn().then(all).commit());
  }

  /** Returns null for a single key, which needs no transaction. */
  public static @Nullable JointDeletion of(Client client, int keys) {
    return keys > 1 ? new JointDeletion(client, keys) : null;
  }

  /** See {@link ContenderKey#abandon()}. */
  @CanIgnoreReturnValue
  public static CompletableFuture<Void> abandon(List<ContenderKey> keys) {
    JointDeletion joint = of(keys.get(0).session().client(), keys.size());
    return ParkingFuture.allOf(
        keys.stream().map(key -> key.abandon(joint)).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Returns the attempts to delete one key. The first is the joint write.
   *
   * @param own the deletions of the key and of its note, in this order
   */
  Supplier<CompletableFuture<DeleteResult>> join(
      List<Op> own, Supplier<CompletableFuture<DeleteResult>> alone) {
    int index = add(own);
    CompletableFuture<DeleteResult> first =
        response
            .thenApply(all -> all.delete(index))
            .exceptionallyCompose(
                failure -> isRefusal(failure) ? alone.get() : ParkingFuture.failedFuture(failure));
    AtomicBoolean isRepeated = new AtomicBoolean();
    return () -> isRepeated.getAndSet(true) ? alone.get() : first;
  }

  /** Reports that one of the keys needs no deletion. */
  public static void skip(@Nullable JointDeletion joint) {
    if (joint != null) {
      var _ = joint.add(List.of());
    }
  }

  private int add(List<Op> own) {
    int index;
    List<Op> due;
    synchronized (this) {
      index = deletions.size();
      deletions.addAll(own);
      due = --keysLeft == 0 ? List.copyOf(deletions) : List.of();
    }
    if (!due.isEmpty()) {
      complete.complete(due);
    }
    return index;
  }

  private static boolean isRefusal(Throwable failure) {
    return Failures.unwrap(failure) instanceof EtcdException e
        && !e.isTransient()
        && !(e instanceof IndeterminateException);
  }
}
