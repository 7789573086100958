package io.cornerstone.recipes.group;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the members of a group and their changes from its keys. */
final class GroupFollower implements RangeFollower.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(Group.class);

  private final Bytes prefix;
  private final GroupListener listener;
  private volatile boolean isClosed;

  // Calls come one after the other.
  private Map<Bytes, GroupMember> members = Map.of();
  private boolean isFirst = true;

  private GroupFollower(Bytes prefix, GroupListener listener) {
    this.prefix = prefix;
    this.listener = listener;
  }

  /** Follows a group. Closing the result also drops the remaining calls for the current change. */
  static Registration start(Client client, Bytes prefix, GroupListener listener) {
    GroupFollower follower = new GroupFollower(prefix, listener);
    Registration keys = RangeFollower.start(client, ContenderNames.range(prefix), follower);
    return () -> {
      follower.isClosed = true;
      keys.close();
    };
  }

  @Override
  public void onKeys(Map<Bytes, KeyValue> keys) {
    Map<Bytes, GroupMember> before = members;
    Map<Bytes, GroupMember> now = new LinkedHashMap<>();
    keys.values().stream()
        .filter(kv -> ContenderNames.isContender(prefix, kv))
        .sorted(Comparator.comparingLong(KeyValue::createRevision))
        .map(GroupMember::of)
        .forEach(member -> now.put(member.key(), member));
    if (now.equals(before) && !isFirst) {
      return;
    }
    members = now;
    isFirst = false;
    before.values().stream()
        .filter(member -> !isSame(member, now.get(member.key())))
        .forEach(member -> call(() -> listener.onLeft(member)));
    for (GroupMember member : now.values()) {
      GroupMember known = before.get(member.key());
      if (!isSame(member, known)) {
        call(() -> listener.onJoined(member));
      } else if (!member.equals(known)) {
        call(() -> listener.onChanged(member));
      }
    }
    call(() -> listener.onMembers(List.copyOf(now.values())));
  }

  private void call(Runnable listenerCall) {
    if (isClosed) {
      return;
    }
    Listeners.callLogged(
        LOG, "a listener of a group threw; it still receives all other calls", listenerCall);
  }

  /** Whether both are the same membership. A key can be deleted and created again. */
  private static boolean isSame(GroupMember member, @Nullable GroupMember other) {
    return other != null && other.joinedAt() == member.joinedAt();
  }

  @Override
  public void onEnded(EtcdException cause) {
    if (!Failures.isClientClosed(cause)) {
      LOG.warn("changes of a group are no longer received", cause);
    }
    listener.onEnded(cause);
  }
}
