package io.cornerstone.recipes.internal.follow;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows a group for one listener, and again after a refusal, once that has worked. The listener
 * then gets the changes in between together, as after a lost connection.
 */
public final class GroupFollowing implements Registration, GroupListener {
  private static final Log LOG = Log.of(Group.class);

  private final Group group;
  private final GroupListener listener;
  private final Refusals refusals;
  private final Slot attempt = new Slot();
  private volatile boolean isClosed;

  /** What the listener has got last; null before its first call. Calls come one after the other. */
  private @Nullable List<GroupMember> reported;

  /** Whether a follower has replaced a refused one, and has not reported the members yet. */
  private boolean isResuming;

  private GroupFollowing(Client client, String name, Group group, GroupListener listener) {
    this.group = group;
    this.listener = listener;
    this.refusals = new Refusals(client, "group " + name);
  }

  public static Registration start(
      Client client, String name, Group group, GroupListener listener) {
    GroupFollowing following = new GroupFollowing(client, name, group, listener);
    following.follow();
    return following;
  }

  private void follow() {
    isResuming = reported != null;
    Slot own = new Slot();
    attempt.put(own); // First, because the follower can end and be replaced at once.
    own.put(group.follow(this));
  }

  @Override
  public void onJoined(GroupMember member) {
    relay(() -> listener.onJoined(member));
  }

  @Override
  public void onChanged(GroupMember member) {
    relay(() -> listener.onChanged(member));
  }

  @Override
  public void onLeft(GroupMember member) {
    relay(() -> listener.onLeft(member));
  }

  @Override
  public void onMembers(List<GroupMember> members) {
    relay(() -> listener.onMembers(members));
    if (isResuming && reported != null && !members.equals(reported)) {
      reportDifference(reported, members);
    }
    isResuming = false;
    reported = members;
  }

  /** Drops the first calls of a later follower, because it reports all members as new. */
  private void relay(Runnable listenerCall) {
    if (!isResuming) {
      call(listenerCall);
    }
  }

  private void reportDifference(List<GroupMember> earlier, List<GroupMember> members) {
    Map<Object, GroupMember> before = byMembership(earlier);
    Map<Object, GroupMember> now = byMembership(members);
    before.forEach((membership, member) -> {
      if (!now.containsKey(membership)) {
        call(() -> listener.onLeft(member));
      }
    });
    now.forEach((membership, member) -> {
      GroupMember known = before.get(membership);
      if (known == null) {
        call(() -> listener.onJoined(member));
      } else if (!member.equals(known)) {
        call(() -> listener.onChanged(member));
      }
    });
    call(() -> listener.onMembers(members));
  }

  /** A key that was deleted and created again is another membership. */
  private static Map<Object, GroupMember> byMembership(List<GroupMember> members) {
    Map<Object, GroupMember> result = new LinkedHashMap<>();
    members.forEach(member -> result.put(List.of(member.key(), member.joinedAt()), member));
    return result;
  }

  private void call(Runnable listenerCall) {
    if (isClosed) {
      return;
    }
    Listeners.callLogged(
        LOG, "a listener of a group threw; it still receives all other calls", listenerCall);
  }

  @Override
  public void onEnded(EtcdException cause) {
    if (reported == null || Failures.isClientClosed(cause)) {
      listener.onEnded(cause);
    } else {
      attempt.put(refusals.retry(cause.getMessage(), this::probe));
    }
  }

  /** Reads first, because each follower that is refused logs its end. */
  private void probe() {
    var _ =
        group
            .members()
            .whenComplete((members, failure) -> {
              if (isClosed) {
                return;
              }
              if (failure != null && Failures.unwrap(failure) instanceof EtcdException cause) {
                onEnded(cause);
              } else {
                follow();
              }
            });
  }

  @Override
  public void close() {
    isClosed = true;
    attempt.close();
  }
}
