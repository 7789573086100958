package io.cornerstone.recipes.group;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.Bursts;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap;
import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap.Change;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the members of a group and their changes from its keys. A busy listener gets each join,
 * change and departure afterwards, and then the members once.
 */
final class GroupFollower implements RangeFollower.Listener {
  private static final Log LOG = Log.of(Group.class);

  /** For a listener that is further behind, the oldest reports are merged into one difference. */
  private static final int REPORTS_MAX = 1_000;

  private final Bytes prefix;
  private final GroupListener listener;
  private final Bursts<Report> reports;
  private volatile boolean isClosed;

  // Owned by the calls of the range's follower, which come one after the other.
  private Set<Bytes> changedKeys = new HashSet<>();
  private final Map<Bytes, GroupMember> byKey = new HashMap<>();
  private PersistentSortedMap<Place, GroupMember> members = PersistentSortedMap.empty();
  private boolean isFirst = true;

  /** The members that the listener knows. Owned by its calls. */
  private PersistentSortedMap<Place, GroupMember> delivered = PersistentSortedMap.empty();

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

  private sealed interface Report {}

  private record Members(PersistentSortedMap<Place, GroupMember> all) implements Report {}

  private record End(EtcdException cause) implements Report {}

  private GroupFollower(Client client, Bytes prefix, GroupListener listener) {
    this.prefix = prefix;
    this.listener = listener;
    this.reports =
        new Bursts<>(
            client.callbackExecutor(), LOG, "a listener of a group", REPORTS_MAX, this::deliver);
  }

  /** Follows a group. Closing the result also drops the calls that wait. */
  static Registration start(Client client, Bytes prefix, GroupListener listener) {
    GroupFollower follower = new GroupFollower(client, prefix, listener);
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
    boolean isChange = isFirst;
    for (Bytes key : changedKeys) {
      isChange |= update(key, keys.get(key));
    }
    changedKeys = new HashSet<>(); // A cleared set would keep the size of the first list.
    isFirst = false;
    if (isChange) {
      reports.accept(new Members(members));
    }
  }

  /** Returns whether the members have changed. */
  private boolean update(Bytes key, @Nullable KeyValue kv) {
    GroupMember now =
        kv != null && ContenderNames.isContender(prefix, kv) ? GroupMember.of(kv) : null;
    GroupMember before = now == null ? byKey.remove(key) : byKey.put(key, now);
    if (Objects.equals(before, now)) {
      return false;
    }
    if (before != null) {
      members = members.without(new Place(before));
    }
    if (now != null) {
      members = members.with(new Place(now), now);
    }
    return true;
  }

  private void deliver(List<Report> burst) {
    for (Report report : burst) {
      if (report instanceof Members next) {
        deliverChanges(next.all().changesSince(delivered));
        delivered = next.all();
      }
    }
    if (burst.get(0) instanceof Members) {
      call(() -> listener.onMembers(delivered.values()));
    }
    if (burst.get(burst.size() - 1) instanceof End end) {
      call(() -> listener.onEnded(end.cause()));
    }
  }

  private void deliverChanges(List<Change<GroupMember>> changes) {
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
    reports.accept(new End(cause));
  }
}
