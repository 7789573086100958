package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of the keys of a queue. Pure.
 *
 * <p>The last part of an item's key is its {@linkplain ItemIds id}. The keys {@code later}, {@code
 * ready} and {@code taken} are adjacent, so that a taker can watch all of them as one range.
 */
public final class QueueKeys {
  /** The number of deliveries of a new or replayed item. */
  public static final Bytes NEVER_DELIVERED = Bytes.of("0");

  /** The value of a producer's key after a put whose conditions did not hold. */
  public static final Bytes CONFLICT = Bytes.of("conflict");

  private static final String BODY = "body/";
  private static final String DEAD = "dead/";
  private static final String FLOOR = "floor";
  private static final String GATE = "gate";
  private static final String LAST_ERROR = "last-error/";
  private static final String LATER = "later/";
  private static final String READY = "ready/";
  private static final String STUCK = "stuck/";
  private static final String UNIQUE = "unique/";

  private static final String ID = ItemIds.EXPRESSION;
  private static final String DUE = "[0-7][0-9a-f]{15}/";
  private static final Pattern READY_KEY = Pattern.compile(READY + ID);
  private static final Pattern LATER_KEY = Pattern.compile(LATER + DUE + ID);
  private static final Pattern LATER_TIME = Pattern.compile(LATER + "(0[0-9a-f]{15})/");
  private static final Pattern ITEM_FOLDER =
      Pattern.compile("/(" + String.join("|", BODY, READY, DEAD, LATER + DUE) + ")\\z");
  private static final Pattern UNIQUE_KEY = Pattern.compile("/" + UNIQUE + "[0-9a-f]{32}\\z");
  private static final Pattern STUCK_KEY = Pattern.compile("/" + STUCK + ID + "/[0-9]+\\z");
  private static final Pattern SESSION_SUFFIX = Pattern.compile("-?[0-9a-f]{1,16}-[0-9]+");
  private static final Pattern COUNT = Pattern.compile("[0-9]{1,18}");

  /** The folders whose keys are named by the id of an item, and show that the item exists. */
  public enum ItemPart {
    BODY,
    READY,
    LATER,
    DEAD
  }

  /** A key of an item. */
  public record ItemKey(String queue, ItemPart part, String id) {}

  /** The folders whose keys belong to sessions. A folder comes before one that is its ending. */
  public enum SessionPart {
    TAKEN("taken/"),
    CONSUMERS("consumers/"),
    WAITING_TAKERS("waiting/takers/"),
    WAITING_WRITERS("waiting/writers/"),
    WRITERS("writers/");

    private final String folder;

    SessionPart(String folder) {
      this.folder = folder;
    }

    /** Whether a queue would write this key and value into the folder. */
    public boolean canHold(KeyValue kv) {
      return this == TAKEN
          ? ItemIds.isId(kv.value().utf8())
          : (kv.value().isEmpty() || kv.value().equals(CONFLICT))
              && ItemIds.idOf(kv.key()).lastIndexOf('-') > 0;
    }
  }

  /** A folder in which a queue would have keys of sessions. */
  public record SessionFolder(String queue, SessionPart part) {}

  private final String name;
  private final Bytes prefix;
  private final KeyRange allReady;

  public QueueKeys(String name) {
    this.name = Arguments.requireName(name);
    this.prefix = Bytes.of(name + "/");
    this.allReady = all(READY);
  }

  public Subject subject() {
    return new Subject(RecipeKind.QUEUE, name);
  }

  public boolean isOfTimers() {
    return name.endsWith(TimerKeys.SUFFIX);
  }

  /** Reads a key of an item of any queue; empty for all other keys. */
  public static Optional<ItemKey> itemKey(Bytes key) {
    String text = key.utf8();
    int idStart = text.lastIndexOf('/') + 1;
    String id = text.substring(idStart);
    Matcher folder = ITEM_FOLDER.matcher(text).region(0, idStart);
    if (!ItemIds.isId(id) || !folder.find() || folder.start() == 0) {
      return Optional.empty();
    }
    ItemPart part =
        switch (folder.group(1)) {
          case BODY -> ItemPart.BODY;
          case READY -> ItemPart.READY;
          case DEAD -> ItemPart.DEAD;
          default -> ItemPart.LATER;
        };
    return Optional.of(new ItemKey(text.substring(0, folder.start()), part, id));
  }

  /** Returns the name of the queue for a key under {@link #allStuck}; empty for all other keys. */
  public static Optional<String> queueOfStuckRun(Bytes key) {
    String text = key.utf8();
    Matcher end = STUCK_KEY.matcher(text);
    return end.find() && end.start() > 0
        ? Optional.of(text.substring(0, end.start()))
        : Optional.empty();
  }

  /** Reads the name of a folder, with its last slash; empty if no queue can have it. */
  public static Optional<SessionFolder> sessionFolder(String folder) {
    for (SessionPart part : SessionPart.values()) {
      int end = folder.length() - part.folder.length() - 1;
      if (end > 0 && folder.startsWith("/" + part.folder, end)) {
        return Optional.of(new SessionFolder(folder.substring(0, end), part));
      }
    }
    return Optional.empty();
  }

  /** Whether name and value show that a key belongs to some queue. */
  public static boolean isOfAnyQueue(KeyValue kv) {
    String text = kv.key().utf8();
    String value = kv.value().utf8();
    String last = ItemIds.idOf(kv.key());
    String folder = text.substring(0, text.length() - last.length());
    if (ItemIds.isId(last)) {
      return folder.endsWith("/" + LAST_ERROR) || itemKey(kv.key()).isPresent();
    } else if (SESSION_SUFFIX.matcher(last).matches()) {
      return sessionFolder(folder).filter(found -> found.part().canHold(kv)).isPresent();
    }
    return (UNIQUE_KEY.matcher(text).find() && ItemIds.isId(value))
        || (text.contains("/" + STUCK) && StuckRun.decode(kv.value()).isPresent())
        || (last.equals(FLOOR) && value.contains("/" + READY))
        || (last.equals(GATE) && value.isEmpty());
  }

  /** Whether the value of a key is a number of deliveries. */
  public static boolean hasCount(KeyValue kv) {
    return COUNT.matcher(kv.value().utf8()).matches();
  }

  /** The time from which a delayed item can be taken, in milliseconds since 1970. */
  public static long dueMillis(Bytes laterKey) {
    String[] parts = laterKey.utf8().split("/", -1);
    return Long.parseLong(parts[parts.length - 2], 16);
  }

  /**
   * The time at which a place in {@code later} lies; empty if the place does not start with one.
   */
  public OptionalLong millisOf(Bytes place) {
    Matcher time = LATER_TIME.matcher(place.substring(prefix.size()).utf8());
    return time.lookingAt()
        ? OptionalLong.of(Long.parseLong(time.group(1), 16))
        : OptionalLong.empty();
  }

  /** Whether a key under {@code ready} or {@code later} is an item, and not foreign data. */
  public boolean isItem(KeyValue kv) {
    String part = kv.key().substring(prefix.size()).utf8();
    return (READY_KEY.matcher(part).matches() || LATER_KEY.matcher(part).matches()) && hasCount(kv);
  }

  /** Whether a key under {@code dead} is an item, and not foreign data. */
  public boolean isDeadLetter(KeyValue kv) {
    return ItemIds.isId(kv.key().substring(key(DEAD).size()).utf8()) && hasCount(kv);
  }

  private Bytes key(String part) {
    return prefix.concat(Bytes.of(part));
  }

  private KeyRange all(String part) {
    return KeyRange.prefix(key(part));
  }

  /** The payload of an item, as long as the item exists. */
  public Bytes body(String id) {
    return key(BODY + id);
  }

  /** What a claim reads: the payload of an item, or the state of the timer that it belongs to. */
  public Bytes content(String id) {
    return key(TimerKeys.statePart(id).orElse(BODY + id));
  }

  /** The payloads of all items of a priority whose ids have this revision or a later one. */
  public KeyRange bodiesSince(int priority, long revision) {
    return KeyRange.between(
        body(ItemIds.position(priority, revision)),
        body(ItemIds.position(priority, Long.MAX_VALUE)));
  }

  /** Names the item with a deduplication key. It counts only while the body of the item exists. */
  public Bytes unique(String hash) {
    return key(UNIQUE + hash);
  }

  /** Why the item has last failed. It counts only while the body of the item exists. */
  public Bytes lastError(String id) {
    return key(LAST_ERROR + id);
  }

  /**
   * Deletes the payload and the last error of an item that exists, and frees its deduplication key.
   *
   * @param mayHaveFailed whether a delivery of the item has ended before
   */
  public List<Op> deleteContent(String id, boolean mayHaveFailed) {
    List<Op> deletions = new ArrayList<>(List.of(Op.delete(body(id))));
    ItemIds.hashOf(id).ifPresent(hash -> deletions.add(Op.delete(unique(hash))));
    if (mayHaveFailed) {
      deletions.add(Op.delete(lastError(id)));
    }
    return deletions;
  }

  /** Exists while the item waits or is taken. Its value is a {@link DeliveryCount}. */
  public Bytes ready(String id) {
    return key(READY + id);
  }

  /** A key after the items of the same priority that were put up to some revisions later. */
  public Bytes readyAfter(Bytes readyKey, long revisions) {
    String[] parts = ItemIds.idOf(readyKey).split("-", 3);
    long revision = Long.parseUnsignedLong(parts[1], 16);
    return revision < 0
        ? allReady().rangeEnd()
        : ready("%s-%016x".formatted(parts[0], revision + revisions));
  }

  public KeyRange allReady() {
    return allReady;
  }

  public boolean isReadyKey(Bytes key) {
    return key.startsWith(allReady.key());
  }

  /** See {@code ScanStart}. */
  public Bytes floor() {
    return key(FLOOR);
  }

  /** Exists while the item is delayed. Its value is the number of deliveries. */
  public Bytes later(long dueMillis, String id) {
    return key(LATER + "%016x/%s".formatted(dueMillis, id));
  }

  public KeyRange allLater() {
    return all(LATER);
  }

  /** Exists while the item is a dead letter. Its value is the number of deliveries. */
  public Bytes dead(String id) {
    return key(DEAD + id);
  }

  public KeyRange allDead() {
    return all(DEAD);
  }

  /** Each key below belongs to a worker's session; its value is the id of the taken item. */
  public Bytes taken() {
    return folder(SessionPart.TAKEN);
  }

  public KeyRange allTaken() {
    return KeyRange.prefix(taken());
  }

  /** Exists while the handler of a delivery runs after its timeout; see {@link StuckRun}. */
  public Bytes stuck(String id, long fencingToken) {
    return key(STUCK + id + "/" + fencingToken);
  }

  public KeyRange allStuck() {
    return all(STUCK);
  }

  /** The part of a folder in which items can be: their names start with a hexadecimal number. */
  public KeyRange items(ItemPart part) {
    return within(part, "00000000", "ffffffff.");
  }

  /**
   * The narrow part of {@link #items} with the priorities of less than 65,536 either way, and the
   * times before the year 10,000. Other names in the folder hardly ever sort into it.
   */
  public KeyRange usualItems(ItemPart part) {
    return part == ItemPart.LATER
        ? within(part, "00000000", "0001")
        : within(part, "7fff0000", "80010000");
  }

  private KeyRange within(ItemPart part, String from, String until) {
    Bytes folder = all(part).key();
    return KeyRange.between(folder.concat(Bytes.of(from)), folder.concat(Bytes.of(until)));
  }

  /** Whether the name of a key is that of an item in a folder of this queue. */
  public boolean isItemKey(ItemPart part, Bytes key) {
    return itemKey(key)
        .filter(item -> item.part() == part && item.queue().equals(name))
        .isPresent();
  }

  /** Where to read on after a foreign key in a folder: past the whole sub-folder that it is in. */
  public Bytes pastForeign(ItemPart part, Bytes key) {
    for (int i = all(part).key().size(); i < key.size(); i++) {
      if (key.unsignedAt(i) == '/') {
        return KeyRange.prefix(Bytes.of(Arrays.copyOf(key.toByteArray(), i + 1))).rangeEnd();
      }
    }
    return KeyOrder.successor(key);
  }

  /** Whether a key lies in a sub-folder of {@code ready} or {@code taken}, as none of ours does. */
  public boolean isNested(Bytes key) {
    Bytes folder = isReadyKey(key) ? allReady.key() : taken();
    return key.startsWith(folder) && key.substring(folder.size()).utf8().contains("/");
  }

  /** The keys of all items in a folder. */
  public KeyRange all(ItemPart part) {
    return switch (part) {
      case BODY -> all(BODY);
      case READY -> allReady;
      case LATER -> allLater();
      case DEAD -> allDead();
    };
  }

  public Bytes folder(SessionPart part) {
    return key(part.folder);
  }

  /** Contains the items that count for the capacity, and maybe foreign keys. */
  public KeyRange backlog() {
    return KeyRange.between(allLater().key(), allReady().rangeEnd());
  }

  /** All keys whose changes may allow another item to be taken, and the line of the takers. */
  public KeyRange takeable() {
    return KeyRange.between(allLater().key(), KeyRange.prefix(takersInLine()).rangeEnd());
  }

  /** Each key below belongs to a consumer's session; see {@code Claims}. */
  public Bytes consumers() {
    return folder(SessionPart.CONSUMERS);
  }

  /** Changed by each put to a queue with a capacity, so that only one concurrent put succeeds. */
  public Bytes gate() {
    return key(GATE);
  }

  /** Each key below belongs to a producer's session; see {@code PutBatch}. */
  public Bytes writers() {
    return folder(SessionPart.WRITERS);
  }

  /** The processes that wait for an item. */
  public Bytes takersInLine() {
    return folder(SessionPart.WAITING_TAKERS);
  }

  /** The processes that wait for room. */
  public Bytes writersInLine() {
    return folder(SessionPart.WAITING_WRITERS);
  }
}
