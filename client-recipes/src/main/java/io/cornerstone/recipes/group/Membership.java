package io.cornerstone.recipes.group;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.ephemeral.KeptKey;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.session.SessionKeeper;
import java.util.concurrent.CompletableFuture;

/** The membership of this process in a {@link Group}. Closing it leaves the group. */
public final class Membership implements AutoCloseable {
  private final KeptKey key;

  private Membership(KeptKey key) {
    this.key = key;
  }

  static Membership start(SessionKeeper sessions, Subject group, Bytes value) {
    return new Membership(KeptKey.start(sessions, group, value));
  }

  /**
   * Completes when the process has joined for the first time. If the cluster refuses the member,
   * that is logged and the attempt is repeated, so wait with a timeout.
   */
  public CompletableFuture<Void> joined() {
    return key.created();
  }

  /**
   * Changes the value of this member, which it keeps when it joins again. Completes when the
   * cluster has stored this value or a later one. Fails if the cluster refuses the change, or if
   * the membership is closed before.
   *
   * <p>After a value was refused as too large, the last stored one counts again. After any other
   * refusal, the new value is used when the member joins again.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> update(Bytes value) {
    return key.update(requireNonNull(value, "value"));
  }

  /** Leaves the group. Completes when the cluster has removed the member. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    return key.closeAsync();
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    key.close();
  }
}
