package io.cornerstone.recipes.internal.layout;

import com.google.common.hash.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.internal.text.Printable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the items of a queue: priority, revision, producer, index and hints. An id is the last
 * part of each of the item's {@linkplain QueueKeys keys}. The order of the ids is the order of the
 * queue. Pure.
 */
public final class ItemIds {
  static final String EXPRESSION = "[0-9a-f]{8}-[0-9a-f]{16}-[^/]+";

  private static final int PRIORITY_DIGITS = 8;
  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern ITEM_ID = Pattern.compile(EXPRESSION);
  private static final Pattern PUT_HINT = Pattern.compile("-p([0-9a-f]{1,15})(-|$)");
  private static final Pattern TRACE_HINT = Pattern.compile("-w([0-9a-f-]{55})(-|$)");
  private static final Pattern DUE_HINT = Pattern.compile("-t([0-7]?[0-9a-f]{1,15})(-u|$)");
  private static final Pattern HASH_HINT = Pattern.compile("-u([0-9a-f]{32})$");

  private ItemIds() {}

  /**
   * The id of an item.
   *
   * @param priority items with a greater priority come first
   * @param revision of the store before the put was sent, and later than those in the ids of all
   *     items of this priority whose puts had ended when it was called
   * @param writer the name of the producer, which writes once at most per revision that it has read
   * @param index in the transaction of the producer
   */
  public static String id(int priority, long revision, String writer, int index) {
    return position(priority, revision) + "-" + writer + "-" + HEX.toHexDigits((byte) index);
  }

  static String position(int priority, long revision) {
    return HEX.toHexDigits(Integer.MAX_VALUE - priority) + "-" + HEX.toHexDigits(revision);
  }

  /**
   * Appends to an id what leads to the other keys of its item. It does not change the order.
   *
   * @param dueMillis the end of the delay of the put; 0 for none
   * @param hash of the deduplication key; null for none
   */
  public static String withHints(String id, long dueMillis, @Nullable String hash) {
    return id
        + (dueMillis > 0 ? "-t" + Long.toHexString(dueMillis) : "")
        + (hash == null ? "" : "-u" + hash);
  }

  /** The end of the delay with which an item was put; 0 if its id does not tell. */
  public static long firstDueMillis(String id) {
    Matcher hint = DUE_HINT.matcher(id);
    return hint.find() ? Long.parseLong(hint.group(1), 16) : 0;
  }

  /** The hash of the deduplication key of an item. */
  public static Optional<String> hashOf(String id) {
    Matcher hint = HASH_HINT.matcher(id);
    return hint.find() ? Optional.of(hint.group(1)) : Optional.empty();
  }

  /** The first 128 bits of the SHA-256 of a deduplication key. */
  public static String hash(String deduplicationKey) {
    return HEX.formatHex(
        Hashing.sha256().hashString(deduplicationKey, StandardCharsets.UTF_8).asBytes(), 0, 16);
  }

  /** Returns the id, or throws if no item can have it. */
  @CanIgnoreReturnValue
  public static String requireId(String id) {
    if (!isId(id)) {
      throw new IllegalArgumentException("not the id of an item: " + Printable.of(id));
    }
    return id;
  }

  public static boolean isId(String text) {
    return ITEM_ID.matcher(text).matches();
  }

  public static String idOf(Bytes key) {
    String text = key.utf8();
    return text.substring(text.lastIndexOf('/') + 1);
  }

  /** The part of an id that says when the item was put. */
  public static String putHint(long epochMillis) {
    return epochMillis > 0 ? "-p" + Long.toHexString(epochMillis) : "";
  }

  /** When an item was put, by the clock of its producer; empty for a stored id without hints. */
  public static Optional<Instant> putTime(String itemId) {
    Matcher hint = PUT_HINT.matcher(itemId);
    return hint.find()
        ? Optional.of(Instant.ofEpochMilli(Long.parseLong(hint.group(1), 16)))
        : Optional.empty();
  }

  /**
   * The part of an id that names the span of the put. It starts with the version of its format, and
   * stands before those of {@link #withHints}. In the id it needs no key of its own, which a
   * release that does not know it would leave behind.
   */
  public static String traceHint(Optional<TraceParent> put) {
    return put.map(span -> "-w" + span).orElse("");
  }

  /** The span of the put of an item; empty if it was not traced, or in an unknown format. */
  public static Optional<TraceParent> traceParent(String itemId) {
    Matcher hint = TRACE_HINT.matcher(itemId);
    return hint.find() ? TraceParent.parse(hint.group(1)) : Optional.empty();
  }

  /** The id without its priority. Of two items, the older one has the smaller text. */
  public static String age(String id) {
    return id.substring(PRIORITY_DIGITS);
  }

  /** A text after all ids with the priority of this one, and before those with a lower priority. */
  public static String pastPriority(String id) {
    return id.substring(0, PRIORITY_DIGITS) + ".";
  }
}
