package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.session.Session;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * The key that shows operators a handler which still runs after its timeout. It is attached to the
 * session, so it also goes when the instance is restarted.
 */
final class StuckMark {
  private StuckMark() {}

  /**
   * Writes the key if the delivery still exists. The handler works the same without the key, so a
   * refusal of the cluster is ignored.
   *
   * @return deletes the key
   */
  static Registration write(
      QueueKeys layout, Session session, Delivery<?> delivery, Instant timedOutAt, int attempt) {
    Client client = session.client();
    Bytes key = layout.stuck(delivery.itemId(), delivery.fencingToken());
    String worker = Describer.of(session).instanceName();
    Bytes value = new StuckRun(delivery.itemId(), worker, timedOutAt, attempt).encode();
    Op put = Op.put(key, value, PutOptions.DEFAULT.withLease(session.leaseId()));
    CompletableFuture<?> written = send(session, client.txn().guardedBy(delivery).then(put));
    return () -> {
      var unused =
          written.whenComplete(
              (answer, refusal) -> {
                var unusedDeletion = send(session, client.txn().then(Op.delete(key)));
              });
    };
  }

  private static CompletableFuture<?> send(Session session, Txn txn) {
    return Retry.untilAnswered(session.client(), txn::commit, failure -> session.state().isFinal());
  }
}
