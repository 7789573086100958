package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.text.Printable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The keys of a {@link ShardedCounter}: {@code name/shard-0} and so on. Pure. */
final class Shards implements Additions.Layout {
  static final int COUNT_MAX = 256;

  /** The largest magnitude of one shard, so that the sum of all always fits into a long. */
  static final long MAGNITUDE_MAX = Long.MAX_VALUE / COUNT_MAX;

  private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,2}");

  private final Bytes prefix;
  private final int count;

  Shards(String name, int count) {
    this.prefix = Bytes.of(name + "/shard-");
    this.count = count;
  }

  KeyRange range() {
    return KeyRange.prefix(prefix);
  }

  /** The sum of all shards, including those of writers with a higher count. */
  long total(GetResult read) {
    return read.kvs().stream().mapToLong(kv -> number(kv).orElse(0)).sum();
  }

  /** The shard that was not written for the longest time: it probably has no writer. */
  @Override
  public Bytes choose(GetResult read) {
    Map<Bytes, KeyValue> stored = new HashMap<>();
    read.kvs().forEach(kv -> stored.put(kv.key(), kv));
    return IntStream.range(0, count)
        .mapToObj(index -> prefix.concat(Bytes.of(Integer.toString(index))))
        .filter(key -> stored.get(key) == null || number(stored.get(key)).isPresent())
        .min(
            Comparator.comparingLong(
                key -> stored.get(key) == null ? 0 : stored.get(key).modRevision()))
        .orElseThrow(() ->
            new IllegalStateException(
                "all keys " + Printable.of(prefix.utf8()) + "* hold other data"));
  }

  /** The number of a shard; empty for a foreign key or value. */
  private OptionalLong number(KeyValue kv) {
    String index = kv.key().substring(prefix.size()).utf8();
    if (!INDEX.matcher(index).matches() || Integer.parseInt(index) >= COUNT_MAX) {
      return OptionalLong.empty();
    }
    try {
      long number = Codec.DECIMAL.decode(kv.value());
      return fits(number) ? OptionalLong.of(number) : OptionalLong.empty();
    } catch (RuntimeException e) {
      return OptionalLong.empty();
    }
  }

  @Override
  public List<Op> reads() {
    return List.of(Op.get(range()));
  }

  @Override
  public long total(TxnResult write, long number) {
    return total(write.get(1));
  }

  @Override
  public boolean fits(long number) {
    return number >= -MAGNITUDE_MAX && number <= MAGNITUDE_MAX;
  }
}
