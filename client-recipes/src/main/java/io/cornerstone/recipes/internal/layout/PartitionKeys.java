package io.cornerstone.recipes.internal.layout;

import com.google.common.base.Strings;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The keys of the partitions with one name. Pure.
 *
 * <pre>{@code
 * <name>!partitions/checkpoints/<count>/<partition>  the bytes of the user; no lease
 * <name>!partitions/checkpoints/conversion           CheckpointConversion; no lease
 * <name>!partitions/failures/<lease>                 PartitionFailures; ends with the session
 * <name>!partitions/members/<lease>-<number>         count and instance; ends with the session
 * <name>!partitions/owners/<count>/<partition>       instance; ends with the session
 * }</pre>
 *
 * <p>Counts and partitions have four digits. The count is part of an owner's key, so that a
 * transaction can require that there is no owner with another count.
 */
public final class PartitionKeys {
  /** A list of all owners, and the end of a session that owns them all, stay near 1 MB. */
  public static final int COUNT_MAX = 8_192;

  private static final String INFIX = "!partitions/";
  private static final int DIGITS = 4;

  private final String root;
  private final Bytes memberPrefix;
  private final Bytes ownerPrefix;
  private final Bytes checkpointPrefix;

  /**
   * An instance that takes part.
   *
   * @param count 0 if a later version has written a value that this one cannot read
   */
  public record Member(Bytes key, LeaseId lease, long createRevision, int count, String instance) {}

  /** The owner of a partition. It is the member with the same lease, unless that has left. */
  public record Owner(int count, int partition, LeaseId lease, long fencingToken) {}

  /** A checkpoint without its value. */
  public record Saved(int count, int partition, long modRevision) {}

  private record Place(int count, int partition) {}

  public PartitionKeys(String name) {
    this.root = name + INFIX;
    this.memberPrefix = Bytes.of(groupName() + "/");
    this.ownerPrefix = Bytes.of(root + "owners/");
    this.checkpointPrefix = Bytes.of(root + "checkpoints/");
  }

  /** The name of the partitions that a key belongs to. */
  public static Optional<String> nameOf(Bytes key) {
    String text = key.utf8();
    int end = text.lastIndexOf(INFIX);
    return end > 0 ? Optional.of(text.substring(0, end)) : Optional.empty();
  }

  /**
   * How many partitions a member should own. The oldest members get the remainder. So a join raises
   * no other member's share, a leave lowers none, and both move the fewest partitions.
   *
   * @param rank 0 for the oldest of the members with this count
   */
  public static int share(int count, int members, int rank) {
    return count / members + (rank < count % members ? 1 : 0);
  }

  /**
   * The count that most members have. Among equally frequent ones, that of the oldest member.
   *
   * @param members oldest first
   */
  public static OptionalInt countInForce(List<Member> members) {
    Map<Integer, Integer> votes = new HashMap<>();
    members.forEach(member -> votes.merge(member.count(), 1, Integer::sum));
    return members.stream()
        .mapToInt(Member::count)
        .reduce((a, b) -> votes.getOrDefault(b, 0) > votes.getOrDefault(a, 0) ? b : a);
  }

  /** The members are the contenders of this name. */
  public String groupName() {
    return root + "members";
  }

  public KeyRange members() {
    return KeyRange.prefix(memberPrefix);
  }

  public KeyRange owners() {
    return KeyRange.prefix(ownerPrefix);
  }

  public KeyRange membersAndOwners() {
    return KeyRange.between(memberPrefix, owners().rangeEnd());
  }

  public KeyRange checkpoints() {
    return KeyRange.prefix(checkpointPrefix);
  }

  /** Outside of {@link #membersAndOwners}, so that no instance is woken by them. */
  public KeyRange failures() {
    return KeyRange.prefix(root + "failures/");
  }

  public Bytes failuresKey(LeaseId session) {
    return failures().key().concat(Bytes.of(session.hex()));
  }

  public List<KeyRange> ownersWithOtherCount(int count) {
    return withOtherCount(owners(), count);
  }

  public List<KeyRange> checkpointsWithOtherCount(int count) {
    return withOtherCount(checkpoints(), count);
  }

  /** The keys with a lower count, and those with a higher one. */
  private static List<KeyRange> withOtherCount(KeyRange all, int count) {
    KeyRange own = KeyRange.prefix(all.key().concat(Bytes.of(digits(count) + "/")));
    return List.of(
        KeyRange.between(all.key(), own.key()), KeyRange.between(own.rangeEnd(), all.rangeEnd()));
  }

  public Bytes ownerKey(int count, int partition) {
    return ownerPrefix.concat(Bytes.of(digits(count) + "/" + digits(partition)));
  }

  public Bytes checkpointKey(int count, int partition) {
    return checkpoints().key().concat(Bytes.of(digits(count) + "/" + digits(partition)));
  }

  /** It counts as a checkpoint of another count, for every count. */
  public Bytes conversionKey() {
    return checkpoints().key().concat(Bytes.of("conversion"));
  }

  /** Empty for any other key. */
  public Optional<Saved> checkpoint(KeyValue kv) {
    return placeOf(checkpointPrefix, kv.key())
        .map(place -> new Saved(place.count(), place.partition(), kv.modRevision()));
  }

  public static Bytes memberValue(int count, String instance) {
    return new Fields().with("count", count).with("instance", instance).encodeVersioned();
  }

  public static Bytes ownerValue(String instance) {
    return new Fields().with("instance", instance).encodeVersioned();
  }

  /** The instance in the value of a member or an owner; an empty text if it cannot be read. */
  public static String instanceOf(KeyValue kv) {
    return Fields.decodeVersioned(kv.value(), fields -> fields.text("instance")).orElse("");
  }

  /** Empty for any other key. The key must have been read with its value. */
  public Optional<Member> member(KeyValue kv) {
    if (!ContenderNames.isContender(memberPrefix, kv)) {
      return Optional.empty();
    }
    int count =
        Fields.decodeVersioned(kv.value(), fields -> fields.count("count"))
            .filter(stored -> stored > 0 && stored <= COUNT_MAX)
            .orElse(0);
    return Optional.of(
        new Member(kv.key(), kv.lease(), kv.createRevision(), count, instanceOf(kv)));
  }

  /** The members among keys, oldest first. */
  public List<Member> membersAmong(Collection<KeyValue> kvs) {
    return kvs.stream()
        .flatMap(kv -> member(kv).stream())
        .sorted(Comparator.comparingLong(Member::createRevision))
        .toList();
  }

  /** Empty for any other key. */
  public Optional<Owner> owner(KeyValue kv) {
    return placeOf(ownerPrefix, kv.key())
        .map(place -> new Owner(place.count(), place.partition(), kv.lease(), kv.createRevision()));
  }

  private static Optional<Place> placeOf(Bytes prefix, Bytes key) {
    int start = prefix.size();
    if (key.size() != start + 2 * DIGITS + 1
        || !key.startsWith(prefix)
        || key.unsignedAt(start + DIGITS) != '/') {
      return Optional.empty();
    }
    int count = numberAt(key, start);
    int partition = numberAt(key, start + DIGITS + 1);
    return partition >= 0 && partition < count
        ? Optional.of(new Place(count, partition))
        : Optional.empty();
  }

  private static String digits(int number) {
    return Strings.padStart(Integer.toString(number), DIGITS, '0');
  }

  /** Negative if there is no number. */
  private static int numberAt(Bytes key, int start) {
    int number = 0;
    for (int i = start; i < start + DIGITS; i++) {
      int digit = key.unsignedAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      number = 10 * number + digit;
    }
    return number;
  }
}
