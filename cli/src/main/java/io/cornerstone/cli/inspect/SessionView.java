package io.cornerstone.cli.inspect;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A session, and its places in the recipes that the user may read.
 *
 * @param identity known if one of those places has a note
 * @param ttl as it was granted
 * @param remaining until it expires without another renewal
 * @param isComplete false if it can have more places than were read
 */
public record SessionView(
    LeaseId lease,
    Optional<Identity> identity,
    Duration ttl,
    Duration remaining,
    List<Place> places,
    boolean isComplete) {

  /** The name of its instance in a job or in partitions. */
  public Optional<String> instanceName() {
    return places.stream()
        .flatMap(place -> place.participant().instanceName().stream())
        .findFirst();
  }

  /** What a session holds, waits for or is a member of. */
  public record Place(RecipeId recipe, List<RecipeKind> kinds, Participant participant) {}
}
