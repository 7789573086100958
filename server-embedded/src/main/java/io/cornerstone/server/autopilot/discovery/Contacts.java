package io.cornerstone.server.autopilot.discovery;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last report of each instance that has called or answered, including this one.
 *
 * <p>After a data directory was copied, two processes use one id. The process with the better
 * {@link Report#claim} counts as the instance for as long as it is heard. If the claims are equal,
 * the one that was heard first does. The other process is a <em>duplicate</em>. An instance that
 * restarts at another address also looks like a duplicate, until its old report has expired.
 */
public final class Contacts {
  /**
   * @param since when this process of the instance was first heard
   * @param at when the process was last heard
   * @param stayingAt when it was first heard to leave, or the same as {@code at} if it is not
   *     leaving
   */
  public record Contact(Report report, long since, long at, long stayingAt) {
    /** Returns when this process was first heard, or first heard to leave. */
    public long changedAt() {
      return report.isLeaving() ? stayingAt : since;
    }
  }

  private final long ownRun;
  private final Timing timing;
  private final Map<Long, Contact> byId = new TreeMap<>();
  private final Map<Long, Contact> duplicates = new TreeMap<>(); // By run.

  /**
   * For each instance, this holds the time at which the last call that it has answered was sent.
   */
  private final Map<Long, Long> aliveAt = new TreeMap<>();

  /**
   * This is like {@link #aliveAt}, but it counts only calls to the URL that the instance
   * advertises.
   */
  private final Map<Long, Long> reachedAt = new TreeMap<>();

  /** For each URL whose last call has failed, this holds the time of that failure. */
  private final Map<String, Long> missedAt = new TreeMap<>();

  /**
   * For each URL whose port has refused a connection and not answered since, this holds the time.
   */
  private final Map<String, Long> portRefusedAt = new TreeMap<>();

  private long changedAt;

  Contacts(long ownRun, Timing timing, long now) {
    this.changedAt = now;
    this.ownRun = ownRun;
    this.timing = timing;
  }

  public void heard(Report report, long now) {
    final Contact before = byId.get(report.id());
    final boolean isSameRun = before != null && before.report().run() == report.run();
    if (before != null && !isSameRun && prevails(before, report, now)) {
      final Contact known = duplicates.get(report.run());
      final long since = known == null ? now : known.since();
      changedAt = known == null ? now : changedAt;
      duplicates.put(report.run(), new Contact(report, since, now, since));
      return;
    }
    duplicates.remove(report.run());
    if (before == null || !isSameRun) {
      // A process has one id, and an address has one process, so older reports from there go.
      byId.values()
          .removeIf(old -> old.report().url().equals(report.url()) && !old.report().isLeaving());
      byId.put(report.id(), new Contact(report, now, now, now));
      missedAt.remove(report.url());
      changedAt = now;
    } else if (report.isLeaving() || !before.report().isLeaving()) { // Else it is a late report.
      final long stayingAt = before.report().isLeaving() ? before.stayingAt() : now;
      changedAt = report.isLeaving() && !before.report().isLeaving() ? now : changedAt;
      byId.put(report.id(), new Contact(report, before.since(), now, stayingAt));
    }
  }

  private boolean prevails(Contact known, Report other, long now) {
    final Report first = known.report();
    if (first.run() == ownRun || other.run() == ownRun) {
      return first.run() == ownRun;
    }
    return now - known.at() <= timing.fresh()
        && !first.isLeaving()
        && !first.url().equals(other.url())
        && first.claim().compareTo(other.claim()) >= 0;
  }

  /**
   * Notes that a report which {@link #heard} has just taken answers a call that was sent at this
   * moment.
   */
  public void answered(Report answer, String url, long sentAt) {
    missedAt.remove(url);
    portRefusedAt.remove(url);
    if (!isDuplicate(answer)) {
      aliveAt.put(answer.id(), sentAt);
      if (url.equals(answer.url())) {
        reachedAt.put(answer.id(), sentAt);
      }
    }
  }

  /** Notes that a call has failed. */
  public void missed(String url, long now) {
    missedAt.put(url, now);
  }

  /** Notes that a call has failed because no process listens at this URL. */
  public void portRefused(String url, long now) {
    portRefusedAt.put(url, now);
  }

  /**
   * Whether a call has just shown that an instance does not run at this URL: the port has refused
   * the connection, or another instance has answered. Silence shows nothing.
   */
  public boolean isAbsentFrom(long id, String url, long now) {
    final long moment = now - timing.overdue();
    final Long refused = portRefusedAt.get(url);
    final Contact last = byId.get(id);
    if (duplicates.values().stream().anyMatch(other -> other.report().id() == id)) {
      return false; // It has started again at another address.
    }
    if (refused != null && refused - moment >= 0) {
      return last == null || refused - last.at() > 0;
    }
    return at(url).filter(one -> one.id() != id && wasReachedAfter(one.id(), moment)).isPresent();
  }

  /**
   * Returns the time since a call to an instance has failed, or the greatest long if none has
   * failed lately.
   */
  public long sinceMissed(Report instance, long now) {
    final Long at = missedAt.get(instance.url());
    return at == null ? Long.MAX_VALUE : now - at;
  }

  public boolean isDuplicate(Report report) {
    return duplicates.containsKey(report.run());
  }

  /**
   * Returns the original of a duplicate, if it has answered since the duplicate appeared. Otherwise
   * the duplicate may be the same instance after a restart.
   */
  public Optional<Report> originalOf(Report duplicate, long now) {
    return Optional.ofNullable(duplicates.get(duplicate.run()))
        .filter(contact -> ranAfter(duplicate.id(), contact.since()))
        .flatMap(contact -> fresh(duplicate.id(), now));
  }

  /** Returns the URLs of the processes that must answer before their duplicates count as copies. */
  public List<String> unprovenOriginals(long now) {
    return duplicates.values().stream()
        .filter(copy -> !ranAfter(copy.report().id(), copy.since()))
        .flatMap(copy -> fresh(copy.report().id(), now).stream())
        .map(Report::url)
        .toList();
  }

  /** Whether the process of an instance had been heard by a moment. */
  public boolean wasKnownAt(long id, long moment) {
    final Contact contact = byId.get(id);
    return contact != null && moment - contact.since() >= 0;
  }

  /** Whether an instance has answered at its advertised URL after a moment. */
  public boolean wasReachedAfter(long id, long moment) {
    final Long reached = reachedAt.get(id);
    return reached != null && reached - moment >= 0;
  }

  /**
   * Whether an instance has answered a call that was sent at this moment or later. Its own calls
   * prove nothing, since they may arrive after it has died.
   */
  public boolean ranAfter(long id, long moment) {
    final Long alive = aliveAt.get(id);
    return alive != null && alive - moment >= 0;
  }

  /**
   * Whether an instance has answered since the last change among the processes. A change is a new
   * process, or one that begins to leave.
   */
  public boolean ranAfterAll(long id) {
    return ranAfter(id, changedAt);
  }

  /** Returns when a process was last heard for the first time, or first heard to leave. */
  public long changedAt() {
    return changedAt;
  }

  public void forgetOld(long now) {
    byId.values().removeIf(contact -> now - contact.at() > 2 * timing.dead());
    duplicates.values().removeIf(contact -> now - contact.at() > timing.leaderless());
    missedAt.values().removeIf(at -> now - at > 2 * timing.dead());
    portRefusedAt.values().removeIf(at -> now - at > timing.overdue());
    aliveAt.keySet().retainAll(byId.keySet());
    reachedAt.keySet().retainAll(byId.keySet());
  }

  public @Nullable Contact of(long id) {
    return byId.get(id);
  }

  /** Returns the reports of a cluster's instances that are at most this old. */
  public List<Report> of(long clusterId, long age, long now) {
    return within(age, now).stream()
        .filter(report -> report.isBound() && report.clusterId() == clusterId)
        .toList();
  }

  /** Returns the URLs at which the members of a cluster were heard lately, by their ids. */
  public Map<Long, String> memberUrls(long clusterId, long now) {
    final Map<Long, String> urls = new TreeMap<>();
    for (Report report : within(timing.dead(), now)) {
      if (report.state().isMember() && report.clusterId() == clusterId) {
        urls.put(report.id(), report.url());
      }
    }
    return urls;
  }

  /** Returns the last report of the instance with this URL. */
  private Optional<Report> at(String url) {
    return byId.values().stream()
        .filter(contact -> contact.report().url().equals(url))
        .max(Comparator.comparing(Contact::at))
        .map(Contact::report);
  }

  /** Returns the report of an instance if it is current. */
  public Optional<Report> fresh(long id, long now) {
    return Optional.ofNullable(byId.get(id))
        .filter(contact -> now - contact.at() <= timing.fresh())
        .map(Contact::report);
  }

  /** Returns the reports that are at most this old, by id. */
  public List<Report> within(long age, long now) {
    return byId.values().stream()
        .filter(contact -> now - contact.at() <= age)
        .map(Contact::report)
        .toList();
  }

  /** Returns for how long an instance is known to be leaving; 0 if it is not. */
  public long leavingFor(long id, long now) {
    final Contact contact = byId.get(id);
    return contact != null && contact.report().isLeaving() ? now - contact.stayingAt() : 0;
  }

  public boolean isLeaving(long id) {
    final Contact contact = byId.get(id);
    return contact != null && contact.report().isLeaving();
  }
}
