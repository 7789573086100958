package io.cornerstone.server.autopilot;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last report of each instance that has called or answered, including this one. */
final class Contacts {
  /**
   * @param since when this process of the instance was first heard
   * @param at when it was last heard
   * @param stayingAt when it was first heard to leave; else like {@code at}
   */
  record Contact(Report report, long since, long at, long stayingAt) {}

  private final Timing timing;
  private final Map<Long, Contact> byId = new TreeMap<>();

  /** For each instance, when the last call that it has answered was sent. */
  private final Map<Long, Long> aliveAt = new TreeMap<>();

  Contacts(Timing timing) {
    this.timing = timing;
  }

  void heard(Report report, long now) {
    final Contact before = byId.get(report.id());
    final boolean isSameRun =
        before != null && before.report().profile().run() == report.profile().run();
    if (before == null || !isSameRun) {
      // One process has one id, and one address has one process.
      byId.values()
          .removeIf(old -> old.report().url().equals(report.url()) && !old.report().isLeaving());
      byId.put(report.id(), new Contact(report, now, now, now));
    } else if (report.isLeaving() || !before.report().isLeaving()) { // Else it was overtaken.
      final long stayingAt = before.report().isLeaving() ? before.stayingAt() : now;
      byId.put(report.id(), new Contact(report, before.since(), now, stayingAt));
    }
  }

  /** An instance has answered a call that was sent at this moment. */
  void answered(long id, long sentAt) {
    aliveAt.put(id, sentAt);
  }

  /** Whether an instance ran after a moment. Its own calls prove nothing: they may be late. */
  boolean ranAfter(long id, long moment) {
    final Long alive = aliveAt.get(id);
    return alive != null && alive - moment >= 0;
  }

  /** Whether an instance ran after each of the known ones had started. */
  boolean ranAfterAll(long id) {
    return byId.values().stream().allMatch(contact -> ranAfter(id, contact.since()));
  }

  void forgetOld(long now) {
    byId.values().removeIf(contact -> now - contact.at() > 2 * timing.dead());
    aliveAt.keySet().retainAll(byId.keySet());
  }

  @Nullable Contact of(long id) {
    return byId.get(id);
  }

  /** Returns the reports of a cluster's instances that are at most this old. */
  List<Report> of(long clusterId, long age, long now) {
    return within(age, now).stream()
        .filter(report -> report.isBound() && report.clusterId() == clusterId)
        .toList();
  }

  /** Returns the last report of the instance with this URL. */
  Optional<Report> at(String url) {
    return byId.values().stream()
        .filter(contact -> contact.report().url().equals(url))
        .max(Comparator.comparing(Contact::at))
        .map(Contact::report);
  }

  /** Returns the report of an instance if it is current. */
  Optional<Report> fresh(long id, long now) {
    return Optional.ofNullable(byId.get(id))
        .filter(contact -> now - contact.at() <= timing.fresh())
        .map(Contact::report);
  }

  /** Returns the reports that are at most this old, by id. */
  List<Report> within(long age, long now) {
    return byId.values().stream()
        .filter(contact -> now - contact.at() <= age)
        .map(Contact::report)
        .toList();
  }

  /** Returns for how long an instance is known to be leaving; 0 if it is not. */
  long leavingFor(long id, long now) {
    final Contact contact = byId.get(id);
    return contact != null && contact.report().isLeaving() ? now - contact.stayingAt() : 0;
  }

  boolean isLeaving(long id) {
    final Contact contact = byId.get(id);
    return contact != null && contact.report().isLeaving();
  }
}
