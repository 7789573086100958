package io.cornerstone.server.upkeep;

import io.cornerstone.server.peer.PeerHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds members with inconsistent data by comparing checksums. */
final class HashComparison {
  private HashComparison() {}

  /**
   * Returns the members whose data differs from this member's at the same revision. Members with
   * another compact revision cannot be compared.
   */
  static List<Long> different(PeerHash own, Map<Long, PeerHash> others) {
    final List<Long> different = new ArrayList<>();
    others.forEach((member, hash) -> {
      if (hash.compactRevision() == own.compactRevision()
          && hash.revision() == own.revision()
          && hash.hash() != own.hash()) {
        different.add(member);
      }
    });
    return different;
  }

  /**
   * Returns the members that may have corrupt data: those that differ from the leader, and those
   * that are ahead of it although it has applied everything that was committed when they answered.
   *
   * @param self the leader, which is itself suspect if its two hashes differ
   * @param before the leader's hash before the others were asked
   * @param after the leader's hash after they had answered and after a read index round
   */
  static List<Long> suspects(
      long self, PeerHash before, PeerHash after, Map<Long, PeerHash> others) {
    final List<Long> suspects = new ArrayList<>(different(before, others));
    others.forEach((member, hash) -> {
      final boolean isAhead =
          hash.currentRevision() > after.currentRevision()
              || hash.compactRevision() > after.compactRevision();
      if (isAhead && !suspects.contains(member)) {
        suspects.add(member);
      }
    });
    if (!different(before, Map.of(self, after)).isEmpty()) {
      suspects.add(self);
    }
    return suspects.stream().sorted().toList();
  }
}
