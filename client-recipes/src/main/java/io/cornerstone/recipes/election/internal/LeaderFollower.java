package io.cornerstone.recipes.election.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leader;
import io.cornerstone.recipes.election.LeaderObservation;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Holders;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a listener the name of the instance that leads an election, as {@link Holders#leader} would
 * read it. It goes on after the cluster has refused it.
 */
public final class LeaderFollower implements Registration {
  private static final Log LOG = Log.of(LeaderFollower.class);
  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  private final Client client;
  private final String name;
  private final Consumer<? super Optional<String>> listener;
  private final SerialExecutor steps;
  private final Slot observation = new Slot();
  private volatile boolean isClosed;

  /** The newest state that the listener has not got yet. A slow listener skips the older ones. */
  private @Nullable Optional<Leader> pending;

  private @Nullable Optional<String> reported;
  private boolean isReporting;
  private boolean isRefused;

  private LeaderFollower(Client client, String name, Consumer<? super Optional<String>> listener) {
    this.client = client;
    this.name = Arguments.requireName(name);
    this.listener = requireNonNull(listener, "listener");
    this.steps = new SerialExecutor(Environment.of(client));
  }

  public static Registration start(
      Context context, String name, Consumer<? super Optional<String>> listener) {
    context.lifecycle().requireOpen();
    LeaderFollower follower = new LeaderFollower(context.client(), name, listener);
    follower.observe();
    return context.lifecycle().addListener(follower);
  }

  private void observe() {
    Slot own = new Slot();
    observation.put(own); // First, because the observation can end and be replaced at once.
    LeaderObservation started =
        new Election(client, name).observe(leader -> steps.execute(() -> changed(leader)));
    own.put(started);
    steps.whenDone(started.ended(), closed -> {}, this::refused);
  }

  private void refused(Throwable refusal) {
    if (isClosed || Failures.isClientClosed(refusal)) {
      return;
    }
    if (!isRefused) {
      LOG.warn("the cluster refuses to tell who leads {}; trying again", name, refusal);
    }
    isRefused = true;
    observation.put(steps.schedule(Backoff.about(REFUSAL_PAUSE, client), this::observe));
  }

  private void changed(Optional<Leader> leader) {
    isRefused = false;
    pending = leader;
    if (!isReporting) {
      reportNext();
    }
  }

  private void reportNext() {
    Optional<Leader> oldest = pending;
    pending = null;
    isReporting = oldest != null;
    if (oldest != null) {
      // Without its note, a key is far more likely to be a leader than the holder of a lock.
      steps.whenDone(
          Holders.instanceOf(client, oldest),
          this::report,
          unread -> report(oldest.map(leader -> leader.value().utf8())));
    }
  }

  private void report(Optional<String> instance) {
    if (instance.equals(reported)) {
      reportNext();
      return;
    }
    reported = instance;
    steps.deliver(() -> {
      if (!isClosed) {
        Listeners.callLogged(
            LOG,
            "a listener for the leader threw; it is still called for later changes",
            () -> listener.accept(instance));
      }
      steps.execute(this::reportNext);
    });
  }

  @Override
  public void close() {
    isClosed = true;
    observation.close();
  }
}
