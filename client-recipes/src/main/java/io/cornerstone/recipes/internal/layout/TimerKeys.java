package io.cornerstone.recipes.internal.layout;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * The names of the keys of the timers with one name. Pure.
 *
 * <pre>
 * NAME!timers/key/KEY      the state of a timer
 * NAME!timers/failed/KEY   empty; exists while the timer has a dead letter
 * NAME!timers/paused/KEY   empty; exists while the timer is paused
 * NAME!timers/fence        empty; changes to stop delayed requests that create a timer
 * NAME!timers/clock/LEASE.time        the time of a session that stores the next times of timers
 * NAME!timers/clock/LEASE.time.live   empty; ends with that session
 * </pre>
 *
 * <p>{@code NAME!timers} is also a {@linkplain QueueKeys queue}, which has one item for each timer
 * with a run to come. The id of the item has the time of that run and the key of the timer, and the
 * state of the timer takes the place of the item's payload.
 */
public record TimerKeys(String name) {
  public static final String SUFFIX = "!timers";
  public static final int KEY_BYTES_MAX = 256;

  /**
   * The version of a paused timer's state; all others have version 1. A reader that knows only
   * version 1 would drop the pause and run the timer.
   */
  public static final int PAUSED_VERSION = 2;

  private static final String STATES = "key/";
  private static final String KEY_MARK = "-k";
  private static final int TIME_START = 9;
  private static final int TIME_END = ItemIds.position(0, 0).length();

  public TimerKeys {
    Arguments.requireName(name);
  }

  /** The timers that any key belongs to. */
  public static Optional<TimerKeys> of(Bytes key) {
    String text = key.utf8();
    int end = text.indexOf(SUFFIX + "/", 1);
    return end < 0 ? Optional.empty() : Optional.of(new TimerKeys(text.substring(0, end)));
  }

  /** The timers whose items a queue has; empty for an ordinary queue. */
  public static Optional<TimerKeys> behind(QueueKeys queue) {
    String name = queue.subject().name();
    int end = name.length() - SUFFIX.length();
    return queue.isOfTimers() && end > 0
        ? Optional.of(new TimerKeys(name.substring(0, end)))
        : Optional.empty();
  }

  /** Returns the key of a timer, or throws if no timer can have it. */
  @CanIgnoreReturnValue
  public static String requireKey(String key) {
    Bytes encoded = Bytes.of(requireNonNull(key, "key"));
    Arguments.requireInRange(encoded.size(), 1, KEY_BYTES_MAX, "the bytes of a timer's key");
    checkArgument(encoded.utf8().equals(key), "a timer's key must be valid Unicode: %s", key);
    return key;
  }

  public String queueName() {
    return name + SUFFIX;
  }

  public QueueKeys queue() {
    return new QueueKeys(queueName());
  }

  public KeyRange all() {
    return KeyRange.prefix(key(""));
  }

  public Bytes state(String key) {
    return key(STATES + key);
  }

  public Bytes failed(String key) {
    return key("failed/" + key);
  }

  /** Has one key for each timer with a dead letter. */
  public KeyRange allFailed() {
    return KeyRange.prefix(failed(""));
  }

  public Bytes paused(String key) {
    return key("paused/" + key);
  }

  /** Has one key for each paused timer. */
  public KeyRange allPaused() {
    return KeyRange.prefix(paused(""));
  }

  public Bytes fence() {
    return key("fence");
  }

  public KeyRange clocks() {
    return KeyRange.prefix(key("clock/"));
  }

  public Bytes clock(LeaseId session) {
    return key("clock/" + session.hex() + ".time");
  }

  /** The key that exists as long as the session that has written a {@link #clock}. */
  public static Bytes sessionOf(Bytes clock) {
    return clock.concat(Bytes.of(".live"));
  }

  private Bytes key(String part) {
    return Bytes.of(queueName() + "/" + part);
  }

  /** The id of the item for a run. Escapes what would end the id, or look like one of its hints. */
  public static String itemId(String key, long runMillis) {
    return ItemIds.position(0, runMillis)
        + KEY_MARK
        + key.replace("%", "%25").replace("/", "%2f").replace("-", "%2d");
  }

  /** The key of the timer that an item belongs to; empty for any other item. */
  public static Optional<String> keyOf(String itemId) {
    return itemId.startsWith(KEY_MARK, TIME_END)
        ? Optional.of(
            itemId
                .substring(TIME_END + KEY_MARK.length())
                .replace("%2d", "-")
                .replace("%2f", "/")
                .replace("%25", "%"))
        : Optional.empty();
  }

  public static long runMillis(String itemId) {
    return Long.parseUnsignedLong(itemId, TIME_START, TIME_END, 16);
  }

  /**
   * Reads from the state of a timer when its item becomes ready: after a failure, that is later.
   */
  public static Optional<Instant> wakeTime(Bytes state) {
    String text = state.utf8();
    Bytes withoutPayload = Bytes.of(text.substring(0, text.indexOf("\n\n") + 1) + "\n");
    Function<Fields, Instant> wake = fields -> fields.epochMillis("wake");
    return Fields.decodeVersioned(withoutPayload, wake)
        .or(() -> Fields.decodeVersioned(withoutPayload, PAUSED_VERSION, wake));
  }

  /** The part after the name of the queue, of the key that a claim reads for a timer's item. */
  static Optional<String> statePart(String itemId) {
    return keyOf(itemId).map(key -> STATES + key);
  }
}
