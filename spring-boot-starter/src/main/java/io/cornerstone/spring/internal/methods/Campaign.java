package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leader;
import io.cornerstone.recipes.election.internal.Supervising;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The candidacy of this instance in one election, from a start of the context to its stop. */
final class Campaign {
  private static final Log LOG = Log.of(Campaign.class);

  private final LeaderGate gate;

  /** True once this or another instance leads; false if that was not known in time. */
  private final CompletableFuture<Boolean> firstResult = new ParkingFuture<>();

  private final LeaderTask task;

  /** Begins to campaign. Does not block. */
  Campaign(Coordinator coordinator, String election) {
    gate = new LeaderGate(coordinator.client(), System::nanoTime);
    task =
        coordinator.lead(
            election, Supervising.of(hold -> gate.serve(hold, () -> firstResult.complete(true))));
    Registration observation =
        new Election(coordinator.client(), election)
            .observe(leader -> {
              if (leader.isPresent() && !isOwn(coordinator, election, leader.get())) {
                firstResult.complete(true);
              }
            });
    // One call opens the session, and one campaigns.
    Duration patience = coordinator.client().config().callTimeout().multipliedBy(2);
    var _ =
        TimerThread.completeOnTimeout(firstResult, false, patience)
            .thenAccept(isKnown -> {
              observation.close();
              if (!isKnown) {
                LOG.warn(
                    "the election {} has no result after {} ms; calls are skipped until this instance leads",
                    election,
                    patience.toMillis());
              }
            });
  }

  /** The name of a candidate's key begins with its lease. */
  private static boolean isOwn(Coordinator coordinator, String election, Leader leader) {
    return coordinator
        .sessions()
        .current()
        .map(session -> election + "/" + session.leaseId().hex() + "-")
        .filter(leader.key().utf8()::startsWith)
        .isPresent();
  }

  /** Returns the gate after the first result of the election, or after an interrupt. */
  LeaderGate gate() {
    try {
      Waiting.get(firstResult);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the first result never fails", e);
    }
    return gate;
  }

  /** Lets running calls finish within the grace, and resigns. */
  void end(Duration grace) {
    firstResult.complete(true);
    gate.drain(grace);
    task.close();
  }
}
