package io.cornerstone.recipes.queue.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the acknowledgements that come while another one is on its way with one request, in which
 * each keeps its own guard. If that request fails, each is sent alone. A guard fails once its
 * acknowledgement was applied, so a lost answer doubles none. Thread-safe.
 */
public final class SharedAcks {
  private record Part(
      Session session, Op.Nested txn, CompletableFuture<Outcome<TxnResult>> outcome) {}

  /** Fewer than {@link QueueSpec#BATCH_MAX}, since a full batch does not wait. */
  @GuardedBy("this")
  private final List<Part> waiting = new ArrayList<>();

  @GuardedBy("this")
  private int requestsUnderWay;

  /** As {@link EndingTxn#commit}. */
  public CompletableFuture<Outcome<TxnResult>> commit(Session session, Op.Nested txn) {
    Part part = new Part(session, txn, new ParkingFuture<>());
    send(add(part));
    return part.outcome();
  }

  /** Returns the batch that is to be sent now, which may be empty. */
  private synchronized List<Part> add(Part part) {
    waiting.add(part);
    return requestsUnderWay == 0 || waiting.size() == QueueSpec.BATCH_MAX ? nextBatch() : List.of();
  }

  private synchronized List<Part> requestEnded() {
    requestsUnderWay--;
    return waiting.isEmpty() ? List.of() : nextBatch();
  }

  private synchronized List<Part> nextBatch() {
    requestsUnderWay++;
    List<Part> batch = List.copyOf(waiting);
    waiting.clear();
    return batch;
  }

  private void send(List<Part> batch) {
    if (batch.isEmpty()) {
      return;
    }
    Client client = batch.get(0).session().client();
    var _ =
        client
            .txn()
            .then(batch.stream().map(Part::txn).toList())
            .commit()
            .whenComplete((answer, failure) -> {
              send(requestEnded());
              if (failure == null) {
                answered(batch, answer);
              } else {
                batch.forEach(part -> sendAlone(part, Failures.unwrap(failure)));
              }
            });
  }

  private static void answered(List<Part> batch, TxnResult answer) {
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).outcome().complete(new Outcome.Answered<>(EndingTxn.part(answer, i), null));
    }
  }

  private static void sendAlone(Part part, Throwable ofBatch) {
    var _ =
        EndingTxn.commit(part.session(), part.txn())
            .thenApply(own -> ofBatch instanceof IndeterminateException e ? own.after(e) : own)
            .thenAccept(part.outcome()::complete);
  }
}
