package io.cornerstone.cli.discovery;

import io.cornerstone.protocol.wire.KeyValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A member in the registry.
 *
 * @param key key in the registry, which ends in the member id
 * @param member the member as {@code name=url}
 * @param createRevision order of registration; the lowest ones form the cluster
 */
record Registration(String key, String member, long createRevision) {
  String name() {
    return member.substring(0, member.indexOf('='));
  }

  /** Returns the members in the order of their registration; skips invalid entries. */
  static List<Registration> inOrder(List<KeyValue> entries) {
    final List<Registration> members = new ArrayList<>();
    for (KeyValue entry : entries) {
      final String member = entry.getValue().toString(StandardCharsets.UTF_8).strip();
      if (member.contains("=")) {
        members.add(
            new Registration(
                entry.getKey().toString(StandardCharsets.UTF_8).strip(),
                member,
                entry.getCreateRevision()));
      }
    }
    members.sort(Comparator.comparingLong(Registration::createRevision));
    return members;
  }
}
