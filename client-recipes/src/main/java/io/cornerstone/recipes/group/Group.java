package io.cornerstone.recipes.group;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.SessionKeeper;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A list of the processes that currently belong to a group. Other processes can follow its changes.
 *
 * <pre>{@code
 * Group workers = new Group(client, "groups/workers");
 * Membership membership = workers.join(sessions, Bytes.of("host-1"));
 * Registration following = workers.follow(members -> rebalance(members));
 * }</pre>
 *
 * <p>A member that dies leaves the group when its session ends. For group {@code a}, each member is
 * a key under {@code a/} that is attached to the lease of its session; other keys are ignored.
 * Thread-safe.
 */
public final class Group {
  private final Client client;
  private final Bytes prefix;
  private final Subject subject;

  /**
   * Creates a group object. Sends no request.
   *
   * @param name what the processes agree on; not empty
   */
  public Group(Client client, String name) {
    this.client = requireNonNull(client, "client");
    this.prefix = Bytes.of(Arguments.requireName(name) + "/");
    this.subject = new Subject(RecipeKind.GROUP, name);
  }

  /**
   * Joins the group, and joins again after each loss of the session, until the membership is
   * closed.
   *
   * @param value the value that other processes receive with this member
   */
  public Membership join(SessionKeeper sessions, Bytes value) {
    return Membership.start(
        requireNonNull(sessions, "sessions"), subject, requireNonNull(value, "value"));
  }

  /** The current members, in the order in which they joined. */
  public CompletableFuture<List<GroupMember>> members() {
    return Contenders.read(client, prefix, GroupMember::of);
  }

  /**
   * Why a member is no longer in the group. Call this soon after the departure: if a member has
   * left and its session ends later, the result is {@link Departure#SESSION_ENDED}.
   */
  public CompletableFuture<Departure> departure(GroupMember member) {
    return client
        .leases()
        .timeToLive(member.lease())
        .thenApply(
            lease -> lease.remaining().isPresent() ? Departure.LEFT : Departure.SESSION_ENDED);
  }

  /**
   * Follows the group until the registration is closed. After a lost connection, the changes in
   * between are reported together.
   */
  public Registration follow(GroupListener listener) {
    return GroupFollower.start(client, prefix, requireNonNull(listener, "listener"));
  }
}
