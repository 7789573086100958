package io.cornerstone.recipes.group;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap;
import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap.Change;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the members of a group and their changes from its keys. A slow listener holds the watcher
 * back, so it misses no change.
 */
final class GroupFollower implements RangeFollower.Listener {
  private static final Log LOG = Log.of(Group.class);

  private final Bytes prefix;
  private final GroupListener listener;
  private volatile boolean isClosed;

  // Calls come one after the other.
  private Set<Bytes> changedKeys = new HashSet<>();
  private final Map<Bytes, GroupMember> byKey = new HashMap<>();
  private PersistentSortedMap<Place, GroupMember> members = PersistentSortedMap.empty();
  private boolean isFirst = true;

  /** Identifies and orders a membership. A key that is deleted and created again is another one. */
  private record Place(long joinedAt, Bytes key) implements Comparable<Place> {
    Place(GroupMember member) {
      this(member.joinedAt(), member.key());
    }

    @Override
    public int compareTo(Place other) {
      int order = Long.compare(joinedAt, other.joinedAt);
      return order != 0 ? order : key.compareTo(other.key);
    }
  }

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
  public void onChanged(Bytes key) {
    changedKeys.add(key);
  }

  @Override
  public void onKeys(Map<Bytes, KeyValue> keys) {
    PersistentSortedMap<Place, GroupMember> before = members;
    changedKeys.forEach(key -> update(key, keys.get(key)));
    changedKeys = new HashSet<>(); // A cleared set would keep the size of the first list.
    List<Change<GroupMember>> changes = members.changesSince(before);
    if (changes.isEmpty() && !isFirst) {
      return;
    }
    isFirst = false;
    report(changes);
    call(() -> listener.onMembers(members.values()));
  }

  private void update(Bytes key, @Nullable KeyValue kv) {
    GroupMember now =
        kv != null && ContenderNames.isContender(prefix, kv) ? GroupMember.of(kv) : null;
    GroupMember before = now == null ? byKey.remove(key) : byKey.put(key, now);
    if (before != null) {
      members = members.without(new Place(before));
    }
    if (now != null) {
      members = members.with(new Place(now), now);
    }
  }

  private void report(List<Change<GroupMember>> changes) {
    for (Change<GroupMember> change : changes) {
      GroupMember before = change.before();
      if (before != null && change.after() == null) {
        call(() -> listener.onLeft(before));
      }
    }
    for (Change<GroupMember> change : changes) {
      GroupMember after = change.after();
      if (after != null && change.before() == null) {
        call(() -> listener.onJoined(after));
      } else if (after != null) {
        call(() -> listener.onChanged(after));
      }
    }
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
    if (!Failures.isClientClosed(cause)) {
      LOG.warn("changes of a group are no longer received", cause);
    }
    listener.onEnded(cause);
  }
}
