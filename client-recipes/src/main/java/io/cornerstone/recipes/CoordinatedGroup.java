package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.internal.coordinator.Scope;
import java.util.List;

/** A {@link Group} of a {@link Coordinator}. */
public final class CoordinatedGroup {
  private final Scope scope;
  private final Group group;

  CoordinatedGroup(Scope scope, Group group) {
    this.scope = scope;
    this.group = group;
  }

  /**
   * Joins with a value that the other processes see. Waits for the cluster at most for one call
   * timeout, and continues in the background.
   */
  @CanIgnoreReturnValue
  public CoordinatedEntry<Bytes> join(Bytes value) throws InterruptedException {
    scope.requireOpen();
    Membership membership = group.join(scope.sessions(), value);
    return CoordinatedEntry.start(
        scope, membership.joined(), membership::update, membership::closeAsync);
  }

  /** Reads the members, in the order in which they joined. */
  public List<GroupMember> members() throws InterruptedException {
    return Futures.get(group.members());
  }

  /**
   * Reports the members and their changes, on the callback executor, until the result is closed.
   */
  @CanIgnoreReturnValue
  public Registration onChange(GroupListener listener) {
    scope.requireOpen();
    return scope.addListener(group.follow(listener));
  }

  /** The asynchronous recipe. */
  public Group async() {
    return group;
  }
}
