package io.cornerstone.recipes.queue.internal.delivery;

import com.google.common.collect.Lists;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.internal.EndingTxn;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Acknowledges the deliveries of each session in batches. */
public final class AckBatches {
  private AckBatches() {}

  public static CompletableFuture<Void> ackAll(List<? extends Delivery<?>> deliveries) {
    List<CompletableFuture<?>> outcomes = new ArrayList<>();
    List<CompletableFuture<Optional<Ending>>> begun = new ArrayList<>();
    for (Delivery<?> delivery : deliveries) {
      if (delivery instanceof TakenItem<?> item) {
        CompletableFuture<ReleaseOutcome> done = new ParkingFuture<>();
        begun.add(item.beginAck(done));
        outcomes.add(done);
      } else {
        outcomes.add(delivery.ack());
      }
    }
    var _ =
        ParkingFuture.allOf(begun.toArray(CompletableFuture<?>[]::new))
            .thenRun(
                () -> sendAll(begun.stream().flatMap(one -> Waiting.join(one).stream()).toList()));
    return ParkingFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new));
  }

  private static void sendAll(List<Ending> endings) {
    Map<Session, List<Ending>> bySession = new LinkedHashMap<>();
    endings.forEach(one ->
        bySession.computeIfAbsent(one.delivery().session(), key -> new ArrayList<>()).add(one));
    bySession.forEach((session, all) ->
        Lists.partition(all, QueueSpec.BATCH_MAX).forEach(one -> send(session, one)));
  }

  private static void send(Session session, List<Ending> batch) {
    Op.Nested txn = new Op.Nested(List.of(), batch.stream().map(Ending::op).toList(), List.of());
    var _ =
        EndingTxn.commit(session, txn)
            .thenAccept(outcome -> {
              for (int i = 0; i < batch.size(); i++) {
                int index = i;
                Ending ending = batch.get(i);
                ending.delivery().ended(ending, outcome, answer -> EndingTxn.part(answer, index));
              }
            });
  }

  /**
   * Confirms an acknowledgement whose response was lost and whose item is gone. If the lease still
   * exists, no other process can have removed the item. A write with the lease proves that, since
   * it follows every revocation in the log. The session notices a revocation only at its next
   * renewal, and a lagging leader can report a time to live after one.
   */
  static CompletableFuture<TxnResult> proveLease(Session session, QueueKeys layout) {
    ContenderKey proof = new ContenderKey(session, layout.consumers(), Bytes.EMPTY);
    return proof
        .enter(List.of(), failure -> session.state().isFinal())
        .whenComplete((written, failure) -> proof.abandon());
  }
}
