package io.cornerstone.recipes.group;

import io.cornerstone.client.EtcdException;
import java.util.List;

/**
 * Receives the changes of a {@link Group}, on the client's callback executor, one call at a time.
 */
@FunctionalInterface
public interface GroupListener {
  /**
   * The current members, in the order in which they joined. Called once at the beginning, and then
   * after each change; changes that arrive together cause one call.
   */
  void onMembers(List<GroupMember> members);

  /**
   * A member joined, or belonged to the group at the beginning. Called before {@link #onMembers}.
   */
  default void onJoined(GroupMember member) {}

  /** A member changed its value. Called before {@link #onMembers}. */
  default void onChanged(GroupMember member) {}

  /** A member left, or its session ended. Called before {@link #onMembers}. */
  default void onLeft(GroupMember member) {}

  /** The last call: the cluster refuses to return the group, or the client was closed. */
  default void onEnded(EtcdException cause) {}
}
