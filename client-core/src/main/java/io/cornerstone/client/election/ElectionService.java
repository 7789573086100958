package io.cornerstone.client.election;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The election service of the server. See {@link io.cornerstone.client.Client} for threads,
 * deadlines and failures.
 *
 * <pre>{@code
 * ElectionService elections = client.electionService().withTimeout(Duration.ofMinutes(1));
 * LeaderKey leader = elections.campaign("jobs", lease, "host-1").join().leader();
 * elections.resign(leader).join();
 * }</pre>
 *
 * <p>A leader leads until it resigns or its lease ends. The service does not notify the leader when
 * the lease ends, so guard writes with the leader's key.
 */
public interface ElectionService {
  /**
   * Campaigns for leadership. Completes when the election is won; the time in the queue counts
   * towards the call timeout.
   *
   * <p>If the call fails as indeterminate, for example because the deadline has passed, the
   * election may still be won later, and the leadership then lasts until the lease ends.
   *
   * <p>The call also fails as indeterminate if its member hangs or is cut off. Revoke the lease
   * then, and try again with a new one: that member may still delete the key that belongs to the
   * old lease.
   *
   * @param name the name of the election
   * @param lease the lease that the leadership ends with
   * @param value the value to proclaim
   */
  CompletableFuture<CampaignResult> campaign(Bytes name, LeaseId lease, Bytes value);

  /** Campaigns for leadership; see {@link #campaign(Bytes, LeaseId, Bytes)}. */
  default CompletableFuture<CampaignResult> campaign(String name, LeaseId lease, String value) {
    return campaign(
        Bytes.of(requireNonNull(name, "name")), lease, Bytes.of(requireNonNull(value, "value")));
  }

  /** Changes the proclaimed value. Refused if this leadership has ended. */
  CompletableFuture<Header> proclaim(LeaderKey leader, Bytes value);

  /** Changes the proclaimed value. Refused if this leadership has ended. */
  default CompletableFuture<Header> proclaim(LeaderKey leader, String value) {
    return proclaim(leader, Bytes.of(requireNonNull(value, "value")));
  }

  /** Returns the current leader. Refused with {@code ELECTION_NO_LEADER} if there is none. */
  CompletableFuture<LeaderResult> leader(Bytes name);

  /** Returns the current leader. Refused with {@code ELECTION_NO_LEADER} if there is none. */
  default CompletableFuture<LeaderResult> leader(String name) {
    return leader(Bytes.of(requireNonNull(name, "name")));
  }

  /**
   * Observes the leader and its proclaimed values, starting with the current leader. Cancel the
   * returned future to stop.
   *
   * <p>If its member fails, the observation continues at another one. It also waits through an
   * outage, in which the last reported leader may be out of date. Leaders that came and went in
   * between are not reported. The future never completes normally. It fails if a server refuses the
   * call, the listener throws, or the client is closed.
   *
   * @param listener called on the callback executor, one call at a time
   */
  CompletableFuture<Void> observe(Bytes name, Consumer<? super LeaderResult> listener);

  /** Observes the leader; see {@link #observe(Bytes, Consumer)}. */
  default CompletableFuture<Void> observe(String name, Consumer<? super LeaderResult> listener) {
    return observe(Bytes.of(requireNonNull(name, "name")), listener);
  }

  /** Ends a leadership. Does nothing if it has ended already. */
  CompletableFuture<Header> resign(LeaderKey leader);

  /** The same operations with another call timeout. */
  ElectionService withTimeout(Duration timeout);
}
