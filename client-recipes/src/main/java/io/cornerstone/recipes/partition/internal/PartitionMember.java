package io.cornerstone.recipes.partition.internal;

import static java.util.stream.Collectors.toCollection;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.ephemeral.KeptKey;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.partition.internal.Assignment.Share;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One instance among those that share the partitions of a name. It keeps its member key, follows
 * all members and owners, and has an {@link Ownership} for each session.
 *
 * <pre>
 * MEMBER     the coordinator has begun to close                      DRAINING
 * MEMBER, DRAINING   close: all work is interrupted                  LEAVING
 * LEAVING    the member key is gone, and the owners are read again   RELEASING
 * RELEASING  the keys of the session and its work are gone           LEFT
 * </pre>
 *
 * <p>While DRAINING, the instance keeps the partitions whose work still runs, but has no member
 * key. The others then share all partitions among themselves, and claim each one that becomes free.
 *
 * <p>A claim succeeds only while the member key exists. So the read at the end of LEAVING shows
 * every key that the session will ever have.
 */
public final class PartitionMember {
  private static final Log LOG = Log.of(PartitionMember.class);

  private final Context context;
  private final PartitionStore store;
  private final PartitionWork work;
  private final SerialExecutor steps;
  private final Evictions evictions;
  private final Events events;
  private final List<Registration> subscriptions = new ArrayList<>();
  private final Slot registration = new Slot();
  private final Slot closing = new Slot();
  private final Slot sessionEnd = new Slot();
  private final CompletableFuture<Void> left = new ParkingFuture<>();

  /**
   * Has the last hold of each partition until its work has stopped, also if its session has ended.
   */
  private final Map<Integer, OwnedPartition> working = new ConcurrentHashMap<>();

  private State state = State.MEMBER;
  private Assignment assignment;
  private @Nullable KeptKey memberKey;
  private @Nullable Ownership ownership;
  private boolean isPlanDue;

  /** Describes the last disagreement about the count that was logged. */
  private String disagreement = "";

  private volatile int activeCount;
  private volatile boolean isClosed;
  private CompletableFuture<Void> predecessorLeft = ParkingFuture.completedFuture(null);

  private enum State {
    MEMBER,
    DRAINING,
    LEAVING,
    RELEASING,
    LEFT
  }

  /** Creates a member, which sends no request until it is started. */
  public PartitionMember(Context context, String name, int count, PartitionWork work) {
    this.context = context;
    this.store =
        new PartitionStore(
            context.client(),
            name,
            new PartitionKeys(name),
            count,
            context.lifecycle().closeTimeout());
    this.work = work;
    this.events = new Events();
    this.steps = new SerialExecutor(Environment.of(context.client()));
    this.evictions = new Evictions(store, steps, events::replan);
    this.assignment = new Assignment(count, List.of(), List.of(), 0);
    this.activeCount = count;
  }

  /**
   * Joins in the background. Closing the result makes the member leave.
   *
   * @param members are the members of the coordinator, by name. A session can be a member of a name
   *     only once, so this member waits for an earlier one that is still leaving
   */
  public Registration start(Map<String, PartitionMember> members) {
    context.lifecycle().requireOpen();
    members.compute(
        store.name(),
        (name, before) -> {
          if (before != null && !before.isClosed) {
            throw new IllegalStateException(
                "this coordinator already takes part in the partitions %s; call partitions once, and keep the result"
                    .formatted(Printable.of(name)));
          }
          predecessorLeft = before == null ? predecessorLeft : before.left;
          return this;
        });
    registration.put(() -> members.remove(store.name(), this));
    Registration part = context.lifecycle().addTerms(this::leave, work::includesCaller);
    closing.put(context.lifecycle().whenClosing(() -> steps.execute(this::drain)));
    steps.whenDone(predecessorLeft, this::join);
    return part;
  }

  public Set<Integer> owned() {
    Set<Integer> held =
        working.values().stream()
            .filter(OwnedPartition::isHeld)
            .map(OwnedPartition::partition)
            .collect(toCollection(TreeSet::new));
    return Collections.unmodifiableSet(held);
  }

  public int activeCount() {
    return activeCount;
  }

  private void join() {
    if (state != State.MEMBER) {
      events.replan();
      return;
    }
    subscriptions.add(RangeFollower.start(store.client(), store.keys().membersAndOwners(), events));
    subscriptions.add(context.sessions().onSession(next -> steps.execute(() -> opened(next))));
  }

  private void opened(Session session) {
    if (hasBegunLeaving() || session.state().isFinal()) {
      return;
    }
    endOwnership();
    Ownership next = new Ownership(session, store, steps, events);
    ownership = next;
    sessionEnd.put(
        session.onEnded(last ->
            steps.execute(() -> {
              if (ownership == next) {
                endOwnership();
              }
            })));
  }

  private void endOwnership() {
    if (ownership != null) {
      ownership.end();
      ownership = null;
    }
    events.replan();
  }

  private void learn(Assignment next) {
    assignment = next;
    // The instance joins only now, because one that cannot read the keys could claim nothing.
    if (memberKey == null && state == State.MEMBER) {
      memberKey =
          KeptKey.start(
              context.sessions(),
              new Subject(RecipeKind.PARTITIONS, store.keys().groupName()),
              PartitionKeys.memberValue(store.count(), context.instanceName()));
    }
    if (ownership != null) {
      ownership.compareWith(next);
    }
    compareCounts(next.members());
    events.replan();
  }

  private void plan() {
    isPlanDue = false;
    Ownership own = ownership;
    if (state == State.MEMBER) {
      List<Share> others = new ArrayList<>();
      if (own != null) {
        own.releaseStopped();
        for (Share share : assignment.shares()) {
          if (!share.member().lease().equals(own.session().leaseId())) {
            others.add(share);
          } else if (!context.lifecycle().hasBegunClosing()) {
            own.keepAtMost(share.size());
            own.claim(share);
          }
        }
      }
      evictions.observe(others);
    } else if (state == State.DRAINING) {
      if (own != null) {
        own.releaseStopped();
        if (activeCount != store.count()) { // Its keys would block all claims with that count.
          own.keepAtMost(0);
        }
      }
    } else if (state == State.RELEASING) {
      if (own != null) {
        own.releaseStopped();
      }
      if ((own == null || own.isEmpty()) && working.isEmpty() && predecessorLeft.isDone()) {
        state = State.LEFT;
        Optional.ofNullable(own).ifPresent(Ownership::end);
        sessionEnd.close();
        registration.close();
        steps.deliver(() -> left.complete(null));
      }
    }
  }

  private void compareCounts(List<Member> members) {
    activeCount = PartitionKeys.countInForce(members).orElse(store.count());
    Optional<Member> other =
        members.stream().filter(member -> member.count() != store.count()).findFirst();
    String now = other.map(member -> member.count() + "/" + activeCount).orElse("");
    if (other.isPresent() && !now.equals(disagreement)) {
      LOG.warn(
          "{} has {} partitions in this instance, and {} in {}. The count of most instances"
              + " applies, which is {}; instances with another count get no partitions",
          store.name(),
          store.count(),
          other.get().count(),
          other.get().instance(),
          activeCount);
    }
    disagreement = now;
  }

  private boolean hasBegunLeaving() {
    return state != State.MEMBER && state != State.DRAINING;
  }

  private void drain() {
    if (state == State.MEMBER) {
      state = State.DRAINING;
      evictions.observe(List.of());
      Optional.ofNullable(memberKey).ifPresent(KeptKey::closeAsync);
    }
  }

  private CompletableFuture<Void> leave() {
    isClosed = true;
    closing.close();
    steps.execute(() -> {
      if (hasBegunLeaving()) {
        return;
      }
      state = State.LEAVING;
      subscriptions.forEach(Registration::close);
      evictions.observe(List.of());
      if (memberKey != null && ownership != null) {
        ownership.keepAtMost(0);
        Session session = ownership.session();
        steps.whenDone(memberKey.closeAsync(), () -> readOwners(session));
      } else {
        Optional.ofNullable(memberKey).ifPresent(KeptKey::closeAsync);
        beginReleasing();
      }
    });
    return left.copy();
  }

  private void readOwners(Session session) {
    steps.whenDone(
        Retry.untilAnswered(
            store.client(),
            () -> store.client().kv().get(store.keys().membersAndOwners()),
            failure -> session.state().isFinal()),
        found -> {
          Roster roster = new Roster(store.keys());
          found.kvs().forEach(kv -> roster.update(kv.key(), kv));
          learn(roster.assignment(store.count(), found.revision()));
          beginReleasing();
        },
        failure -> beginReleasing());
  }

  private void beginReleasing() {
    state = State.RELEASING;
    events.replan();
  }

  private final class Events implements RangeFollower.Listener, Ownership.Parent {
    // The follower owns these fields. Its calls come one after the other.
    private final Roster roster = new Roster(store.keys());
    private final List<Bytes> changed = new ArrayList<>();
    private boolean isForeignKeyLogged;
    private long revision;

    @Override
    public void onChanged(Bytes key) {
      changed.add(key);
    }

    @Override
    public void onRevision(long revision) {
      this.revision = revision;
    }

    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      changed.forEach(key -> roster.update(key, keys.get(key)));
      changed.clear();
      Assignment next = roster.assignment(store.count(), revision);
      if (!isForeignKeyLogged && roster.foreignKey().isPresent()) {
        isForeignKeyLogged = true;
        LOG.warn(
            "a foreign key can stop all moves of partitions; delete {}", roster.foreignKey().get());
      }
      steps.execute(() -> {
        if (!hasBegunLeaving()) {
          learn(next);
        }
      });
    }

    @Override
    public boolean continuesAfter(EtcdException refusal) {
      LOG.warn(
          "the partitions of {} cannot be read: {}; trying again",
          store.name(),
          refusal.getMessage());
      return true;
    }

    @Override
    public void onEnded(EtcdException clientClosed) {} // The session ends too.

    @Override
    public Assignment assignment() {
      return assignment;
    }

    /**
     * Starts the work of a partition. If the work from a lost session still runs for it, the new
     * work waits, so that one process never runs a partition twice at the same time.
     */
    @Override
    public void onClaimed(OwnedPartition partition) {
      OwnedPartition before = working.put(partition.partition(), partition);
      CompletableFuture<Void> free =
          before == null ? ParkingFuture.completedFuture(null) : before.stopped();
      steps.whenDone(
          ParkingFuture.allOf(free, partition.stopped()),
          () -> {
            working.remove(partition.partition(), partition);
            replan();
          });
      if (state == State.MEMBER && !context.lifecycle().hasBegunClosing()) {
        steps.whenDone(free, () -> steps.deliver(() -> work.start(partition)));
      } else {
        partition.giveUp();
      }
    }

    /** Requests a new plan. Many changes in a row cause only one. */
    @Override
    public void replan() {
      if (!isPlanDue) {
        isPlanDue = true;
        steps.execute(PartitionMember.this::plan);
      }
    }
  }
}
