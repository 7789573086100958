package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;

/**
 * Deletes the keys that a consumer has had in the line, when its next session begins. After a
 * restore the old lease stays for a TTL, and so would the keys of the backup, which can fill the
 * front. Belongs to the executor of {@code Takers}.
 */
public final class StaleKeyCleaner implements Registration {
  private final SessionKeeper sessions;
  private final Bytes folder;
  private final SerialExecutor owner;
  private final Slot nextSessions = new Slot();
  private LeaseId lease = LeaseId.NONE; // The last one. Keys of earlier ones wait for their TTL.

  public StaleKeyCleaner(SessionKeeper sessions, Bytes folder, SerialExecutor owner) {
    this.sessions = sessions;
    this.folder = folder;
    this.owner = owner;
  }

  /** The consumer joins the line with this session. */
  public void joined(Session session) {
    if (!lease.equals(session.leaseId())) {
      began(session); // The keeper's report may come later.
      lease = session.leaseId();
      nextSessions.put(sessions.onSession(next -> owner.execute(() -> began(next))));
    }
  }

  private void began(Session session) {
    if (lease.isNone() || lease.equals(session.leaseId()) || session.state().isFinal()) {
      return;
    }
    Client client = session.client();
    KeyRange keys = KeyRange.prefix(folder.concat(Bytes.of(lease.hex() + "-")));
    lease = LeaseId.NONE;
    var _ =
        Retry.untilAnswered(
            client, () -> client.kv().delete(keys), failure -> session.state().isFinal());
  }

  @Override
  public void close() {
    nextSessions.close();
  }
}
