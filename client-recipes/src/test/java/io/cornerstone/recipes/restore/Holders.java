package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leader;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.DoubleBarrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** All recipes that need a session, before and after a disaster. */
final class Holders {
  private static final Duration TTL = Duration.ofMinutes(2);
  private static final String REASON = "the cluster has another history";
  private static final List<Function<Session, CompletableFuture<? extends Hold>>> RECIPES =
      List.of(
          session -> new Mutex(session, "mutex").acquire(),
          session -> new ReadWriteLock(session, "rw").acquireWrite(),
          session -> new Semaphore(session, "permits", 1).acquire(),
          session -> new MultiLock(session, List.of("one", "two")).acquire(),
          session -> new Election(session.client(), "vote").campaign(session, "me"));

  private final Stage stage;
  private final Client app;
  private final Client observer;
  private final Session holder;
  private final Session waiter;
  private final SessionKeeper keeper;
  private final List<LeaseId> leases = new ArrayList<>();
  private final List<Hold> holds = new ArrayList<>();
  private final List<Hold> lateHolds = new ArrayList<>(); // Not in the backup.
  private final List<CompletableFuture<?>> waits = new ArrayList<>();
  private final Hold releasedLater;
  private final WorkQueue<String> jobs;
  private final Candidate candidate;
  private final ServiceView<String> instances;
  private volatile List<GroupMember> members = List.of();
  private volatile Optional<Leader> leader = Optional.empty();
  private CompletableFuture<Delivery<String>> taking = new CompletableFuture<>();

  Holders(Stage stage) {
    this.stage = stage;
    this.app = stage.newClient();
    holder = stage.await("a session", Session.open(app, TTL));
    waiter = stage.await("a session", Session.open(stage.newClient(), TTL));
    RECIPES.forEach(recipe -> holds.add(stage.await("a hold", recipe.apply(holder))));
    holds.forEach(Hold::isHeld); // Watches the keys.
    RECIPES.forEach(recipe -> waits.add(recipe.apply(waiter)));
    waits.add(new DoubleBarrier(waiter, "meeting", 2).enter());
    releasedLater = stage.await("a lock", new Mutex(holder, "released").acquire());

    keeper = SessionKeeper.start(app, TTL);
    observer = stage.newClient();
    new Group(observer, "team").follow(now -> members = now);
    new Election(observer, "chief").observe(now -> leader = now);
    instances = new Service<>(observer, "api", Codec.UTF8).discover();
    new Group(app, "team").join(keeper, Bytes.of("me"));
    new Service<>(app, "api", Codec.UTF8).register(keeper, "here");
    candidate = Candidate.start(new Election(app, "chief"), keeper, Bytes.of("me"), won -> {});
    jobs = new WorkQueue<>(keeper, "jobs", Codec.UTF8);
    stage.await("a job", jobs.put("saved"));
    awaitKeptKeys();
    leases.addAll(List.of(holder.leaseId(), waiter.leaseId(), keptLease()));
  }

  /** Makes the changes that the disaster undoes. */
  void afterBackup() {
    stage.await("a release", releasedLater.release());
    lateHolds.add(stage.await("a lock", new Mutex(holder, "late").acquire()));
    stage.await("an acknowledgement", stage.await("a job", jobs.take()).ack());
    stage.await("a job", jobs.put("lost"));
    lateHolds.add(stage.await("a job", jobs.take()));
    taking = jobs.take();
    // A client that has seen nothing since the backup could continue as if nothing had happened.
    stage.await("a read", waiter.client().kv().get("filler"));
    stage.await("a read", observer.kv().get("filler"));
    assertThat(holds).allMatch(Hold::isHeld);
    assertThat(lateHolds).allMatch(Hold::isHeld);
    assertThat(waits).noneMatch(CompletableFuture::isDone);
  }

  void check(Disaster disaster) {
    for (Hold hold : holds) {
      assertThat(stage.await("the loss of " + hold.key(), hold.lost()))
          .as("%s", hold.key())
          .isEqualTo(LossCause.SESSION_ENDED);
      assertThat(hold.lossDetail()).get().asString().startsWith(REASON);
    }
    // A request may find their keys or leases gone before the client has noticed the restore.
    lateHolds.forEach(hold -> stage.await("the loss of " + hold.key(), hold.lost()));
    for (CompletableFuture<?> wait : waits) {
      stage.await("the end of a wait", wait::isDone);
      assertThatThrownBy(wait::join)
          .hasCauseInstanceOf(SessionExpiredException.class)
          .hasMessageContaining(REASON);
    }
    stage.await("a new session", () -> keeper.current().isPresent());
    stage.outlive(leases);
    awaitKeptKeys();
    checkQueue(disaster);
    Session next = stage.await("a session", Session.open(app, TTL));
    RECIPES.forEach(recipe -> stage.await("a new hold", recipe.apply(next)));
    stage.await("a lock whose release was undone", new Mutex(next, "released").acquire());
  }

  private void checkQueue(Disaster disaster) {
    stage.await("a job", jobs.put("new"));
    Delivery<String> job = stage.await("a job for the consumer that has waited", taking);
    if (!job.isHeld()) { // It was taken before the client has noticed the restore.
      job = stage.await("a job", jobs.take());
    }
    if (disaster != Disaster.WIPE) {
      assertThat(job.payload()).isEqualTo("saved");
      stage.await("an acknowledgement", job.ack());
      job = stage.await("a job", jobs.take());
    }
    assertThat(job.payload()).isEqualTo("new");
  }

  /** Waits until an observer sees exactly the keys of the keeper's current session. */
  private void awaitKeptKeys() {
    stage.await(
        "the membership",
        () -> members.stream().map(GroupMember::lease).toList().equals(List.of(keptLease())));
    stage.await("the registration", () -> instances.instances().equals(List.of("here")));
    stage.await(
        "the leadership",
        () ->
            leader.isPresent()
                && candidate.leadership().map(Hold::key).equals(leader.map(Leader::key)));
  }

  private LeaseId keptLease() {
    return keeper.current().map(Session::leaseId).orElse(LeaseId.NONE);
  }
}
