package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of one job. All jobs share a root, so that one watch follows any number of them.
 *
 * <pre>
 * live/NAME!state              a JobState
 * live/NAME!paused             exists while the job is paused
 * live/NAME!requested          a request for a run; the claim of that run deletes it
 * live/NAME!instances/LEASE    a Declaration, attached to the lease
 * live/NAME!running/LEASE-N    the hold of a run, attached to the lease
 * history/NAME!00 to !19       a ring of HistoryLines
 * </pre>
 *
 * @param prefix the key prefix of the application, as the reader sees it
 */
public record JobKeys(String prefix, String name) {
  public static final String ROOT = "cornerstone/jobs/";

  public static final int HISTORY_LINES = 20;

  private static final String LIVE = ROOT + "live/";
  private static final String HISTORY = ROOT + "history/";
  private static final Pattern KEY =
      Pattern.compile(
          "(.*?)(?:%s(.+)!(?:state|paused|requested|(?:instances|running)/[-0-9a-f]+)|%s(.+)![0-9]{2})"
              .formatted(LIVE, HISTORY),
          Pattern.DOTALL);

  /** The keys as the client of the application sees them. */
  public static JobKeys named(String name) {
    return new JobKeys("", name);
  }

  /** The job that a key belongs to, under any prefix. */
  public static Optional<JobKeys> of(Bytes key) {
    String text = key.utf8();
    if (!text.contains(ROOT)) {
      return Optional.empty();
    }
    Matcher parts = KEY.matcher(text);
    return parts.matches()
        ? Optional.of(new JobKeys(parts.group(1), parts.group(parts.group(2) == null ? 3 : 2)))
        : Optional.empty();
  }

  /** The keys of all jobs under a prefix, without their histories. */
  public static KeyRange allLive(String prefix) {
    return KeyRange.prefix(prefix + LIVE);
  }

  /** Contains the keys of this job except its history, and maybe those of longer names. */
  public KeyRange live() {
    return KeyRange.prefix(part(""));
  }

  /** Contains the history of this job, and maybe that of longer names. */
  public KeyRange history() {
    return KeyRange.prefix(prefix + HISTORY + name + "!");
  }

  public Bytes state() {
    return part("state");
  }

  public Bytes paused() {
    return part("paused");
  }

  public Bytes requested() {
    return part("requested");
  }

  public Bytes instances() {
    return part("instances/");
  }

  public Bytes instance(LeaseId lease) {
    return part("instances/" + lease.hex());
  }

  public Bytes running() {
    return part("running/");
  }

  public Bytes line(long number) {
    int slot = Math.floorMod(number, HISTORY_LINES);
    return Bytes.of(prefix + HISTORY + name + (slot < 10 ? "!0" : "!") + slot);
  }

  public boolean owns(Bytes key) {
    return of(key).filter(this::equals).isPresent();
  }

  private Bytes part(String part) {
    return Bytes.of(prefix + LIVE + name + "!" + part);
  }
}
