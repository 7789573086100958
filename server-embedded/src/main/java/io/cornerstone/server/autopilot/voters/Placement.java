package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;

/**
 * Judges a set of voters by how many of them one failure can take.
 *
 * <p>The better of two sets has fewer pairs of voters in one zone, then fewer pairs on one host,
 * then fewer voters in a crash loop. On loopback no host fails alone, so crash loops come first.
 *
 * <p>Counting pairs favours an even spread: three voters on one host are three pairs, two and one
 * are one pair, and three hosts have none. So exchanges of one voter at a time reach the best set,
 * and stop there.
 */
public record Placement(List<Seat> seats) {
  /** This sorts from the best set to the worst. */
  public static final Comparator<Placement> ORDER =
      Comparator.comparingLong(Placement::crashingOnLoopback)
          .thenComparingInt(one -> one.pairs(Location::sharesZone))
          .thenComparingInt(one -> one.pairs(Location::sharesHost))
          .thenComparingLong(Placement::crashing);

  /** Describes an instance that votes, or could vote. */
  public record Seat(long id, Location location, boolean isCrashing) {}

  public Placement with(Seat seat) {
    final List<Seat> more = new ArrayList<>(seats);
    more.add(seat);
    return new Placement(more);
  }

  Placement without(long id) {
    return new Placement(seats.stream().filter(seat -> seat.id() != id).toList());
  }

  /** Whether the set is better with this instance in the place of a voter that does not lead. */
  public boolean gainsBy(Seat newcomer, long leader) {
    if (newcomer.isCrashing() || !newcomer.location().isKnown()) {
      return false;
    }
    return seats.stream()
        .filter(seat -> seat.id() != leader)
        .anyMatch(seat -> ORDER.compare(without(seat.id()).with(newcomer), this) < 0);
  }

  /** Returns the host of more than half of several voters, unless they are all on loopback. */
  public Optional<String> hostOfMajority() {
    return seats.stream()
        .map(Seat::location)
        .filter(location -> !location.isLoopback() && seats.size() > 1)
        .filter(location -> votersBeside(location, Location::sharesHost) > seats.size() / 2)
        .map(Location::host)
        .findFirst();
  }

  /** Returns a zone whose loss leaves no majority of three or more voters. */
  public Optional<String> zoneOfMajority() {
    return seats.stream()
        .map(Seat::location)
        .filter(location -> location.hasZone() && seats.size() > 2)
        .filter(location -> 2 * votersBeside(location, Location::sharesZone) >= seats.size())
        .map(Location::zone)
        .findFirst();
  }

  /**
   * Returns how many of these voters, or of their hosts or zones, may fail in the worst case.
   *
   * @param quorum the number of voters that must be left
   */
  public Tolerance tolerance(int quorum) {
    return new Tolerance(
        Math.max(0, seats.size() - quorum),
        lossesSurvived(quorum, Location::sharesHost),
        seats.stream().anyMatch(seat -> seat.location().hasZone())
            ? OptionalInt.of(lossesSurvived(quorum, Location::sharesZone))
            : OptionalInt.empty());
  }

  private int lossesSurvived(int quorum, BiPredicate<Location, Location> areTogether) {
    int losses = 0;
    for (Placement left = withoutLargestGroup(areTogether);
        left.seats.size() >= quorum;
        left = left.withoutLargestGroup(areTogether)) {
      losses++;
    }
    return losses;
  }

  private Placement withoutLargestGroup(BiPredicate<Location, Location> areTogether) {
    return seats.stream()
        .max(Comparator.comparingLong(seat -> votersBeside(seat.location(), areTogether)))
        .map(lost ->
            new Placement(
                without(lost.id()).seats.stream()
                    .filter(seat -> !areTogether.test(seat.location(), lost.location()))
                    .toList()))
        .orElse(this);
  }

  private long votersBeside(Location location, BiPredicate<Location, Location> areTogether) {
    return seats.stream().filter(seat -> areTogether.test(seat.location(), location)).count();
  }

  private long crashing() {
    return seats.stream().filter(Seat::isCrashing).count();
  }

  private long crashingOnLoopback() {
    return seats.stream().filter(seat -> seat.isCrashing() && seat.location().isLoopback()).count();
  }

  private int pairs(BiPredicate<Location, Location> areTogether) {
    int pairs = 0;
    for (int i = 0; i < seats.size(); i++) {
      for (int j = 0; j < i; j++) {
        pairs += areTogether.test(seats.get(i).location(), seats.get(j).location()) ? 1 : 0;
      }
    }
    return pairs;
  }
}
