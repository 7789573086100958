package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.follow.GroupFollowing;
import java.util.List;

/**
 * A {@link Group} of a {@link Coordinator}.
 *
 * <pre>{@code
 * CoordinatedGroup workers = coordinator.group("groups/workers");
 * workers.join(Bytes.of("host-1")); // The value that the other instances see.
 * workers.onChange(members -> rebalance(members));
 * }</pre>
 */
public final class CoordinatedGroup {
  private final Context context;
  private final String name;
  private final Group group;

  CoordinatedGroup(Context context, String name) {
    this.context = context;
    this.name = name;
    this.group = new Group(context.client(), name);
  }

  /**
   * Joins with a value that the other processes see. Waits for the cluster at most for one call
   * timeout, and continues in the background.
   */
  @CanIgnoreReturnValue
  public CoordinatedEntry<Bytes> join(Bytes value) throws InterruptedException {
    return CoordinatedEntry.start(
        context,
        name,
        NameUse.GROUP,
        () -> {
          Membership member = group.join(context.sessions(), value);
          return new CoordinatedEntry.Kept<>(member.joined(), member::update, member::closeAsync);
        });
  }

  /** Reads the members, in the order in which they joined. */
  public List<GroupMember> members() throws InterruptedException {
    return context.get(group.members());
  }

  /**
   * Reports the members and their changes, on the callback executor, until the result is closed.
   * After the first report, a refusal of the cluster only delays the next one.
   */
  @CanIgnoreReturnValue
  public Registration onChange(GroupListener listener) {
    context.lifecycle().requireOpen();
    return context
        .lifecycle()
        .addListener(
            GroupFollowing.start(
                context.client(), name, group, requireNonNull(listener, "listener")));
  }

  /** The asynchronous recipe. */
  public Group async() {
    return group;
  }
}
