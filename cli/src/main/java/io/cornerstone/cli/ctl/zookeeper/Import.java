package io.cornerstone.cli.ctl.zookeeper;

import com.google.common.hash.Hashing;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.keys.KeyOrder;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Copies a subtree of ZooKeeper to keys with a common prefix.
 *
 * <p>Copying and checking are the same comparison of all nodes with all keys. The copy writes what
 * differs, and the check reports it. So a copy that was interrupted continues where it was, and a
 * repeated one writes only what has changed. The comparison keeps a hash of each key in memory.
 */
public final class Import {
  private static final int PAGE_KEYS_MAX = 1_000;
  private static final int PAGE_BYTES = 1 << 22;
  private static final int PROGRESS_NODES = 10_000;

  private final Source source;
  private final Client client;
  private final String prefix;
  private final Bytes rootKey;
  private final Rules rules;
  private final Consumer<String> out;

  /** Which nodes without data become keys. */
  public enum Empty {
    /** Nodes without children. The others only have a meaning in a tree. */
    LEAVES,
    ALL,
    NONE
  }

  /**
   * What to copy.
   *
   * @param ephemeral whether to copy ephemeral nodes, as keys that stay
   * @param deletes whether to delete keys under the prefix that no copied node stands for; never
   *     those at or below a node that was not read
   */
  public record Rules(Empty empty, boolean ephemeral, boolean deletes) {
    boolean include(Node node) {
      boolean isEmptyIncluded =
          switch (empty) {
            case LEAVES -> node.children() == 0;
            case ALL -> true;
            case NONE -> false;
          };
      return (ephemeral || !node.isEphemeral()) && (!node.data().isEmpty() || isEmptyIncluded);
    }
  }

  /** The result for one node or key, as the copy and the check report it. */
  private enum Finding {
    MISSING("created", "missing"),
    DIFFERENT("updated", "different"),
    EQUAL("unchanged", "equal"),
    LEFT_OUT("left out", "left out"),
    UNREADABLE("not readable", "not readable"),
    WITHOUT_NODE("without a node", "without a node");

    private final String copied;
    private final String compared;

    Finding(String copied, String compared) {
      this.copied = copied;
      this.compared = compared;
    }
  }

  private interface Differences {
    void found(Finding finding, Bytes key, Bytes data);
  }

  /**
   * @param prefix prefix of the keys, which replaces the path of the topmost node and the slash
   *     after it; empty or ends with a slash. The topmost node itself becomes the key without that
   *     slash, or {@code /} if nothing else is left.
   * @param out receives lines about the progress
   */
  public Import(Source source, Client client, String prefix, Rules rules, Consumer<String> out) {
    this.source = source;
    this.client = client;
    this.prefix = prefix;
    this.rootKey = Bytes.of(prefix.length() > 1 ? prefix.substring(0, prefix.length() - 1) : "/");
    this.rules = rules;
    this.out = out;
  }

  /**
   * Copies all nodes whose keys are missing or different.
   *
   * @throws java.util.concurrent.CompletionException if the cluster refuses a write
   * @throws java.io.UncheckedIOException if ZooKeeper cannot be read
   */
  public void copy() {
    KeyWriter writer = new KeyWriter(client);
    Comparison comparison =
        new Comparison(
            "copied",
            finding -> finding.copied,
            (finding, key, data) -> {
              switch (finding) {
                case MISSING, DIFFERENT -> writer.put(key, data);
                case WITHOUT_NODE -> {
                  if (rules.deletes()) {
                    writer.delete(key);
                  }
                }
                default -> {}
              }
            });
    comparison.run();
    writer.finish();
    comparison.report();
  }

  /**
   * Compares all nodes with their keys and reports each difference.
   *
   * @return number of nodes that are not readable, or whose keys are missing or different
   */
  public long check() {
    Comparison comparison =
        new Comparison(
            "compared",
            finding -> finding.compared,
            (finding, key, data) -> out.accept(finding.compared + ": " + key.utf8()));
    comparison.run();
    comparison.report();
    return comparison.count(Finding.MISSING)
        + comparison.count(Finding.DIFFERENT)
        + comparison.count(Finding.UNREADABLE);
  }

  /** One pass over all nodes and all keys. */
  private final class Comparison implements Source.Visitor {
    private final String done;
    private final Function<Finding, String> titles;
    private final Differences differences;
    private final Map<Finding, Long> counts = new EnumMap<>(Finding.class);
    // Of the keys without a node so far.
    private final NavigableMap<Bytes, Bytes> hashes = new TreeMap<>();
    private long nodes;
    private long reported;

    Comparison(String done, Function<Finding, String> titles, Differences differences) {
      this.done = done;
      this.titles = titles;
      this.differences = differences;
    }

    void run() {
      readKeys();
      source.visit(this);
      hashes.keySet().forEach(key -> add(Finding.WITHOUT_NODE, key, Bytes.EMPTY));
    }

    private void readKeys() {
      client
          .kv()
          .get(rootKey)
          .join()
          .first()
          .ifPresent(kv -> hashes.put(kv.key(), hash(kv.value())));
      KeyRange range = KeyRange.prefix(prefix);
      long limit = PAGE_KEYS_MAX;
      GetResult page;
      do {
        page = client.kv().get(range, GetOptions.DEFAULT.withLimit(limit)).join();
        long bytes = 1;
        Bytes last = range.key();
        for (KeyValue kv : page.kvs()) {
          hashes.put(kv.key(), hash(kv.value()));
          bytes += kv.value().size();
          last = kv.key();
        }
        limit = Math.max(1, Math.min(PAGE_KEYS_MAX, PAGE_BYTES * limit / bytes));
        range = KeyRange.between(KeyOrder.successor(last), range.rangeEnd());
      } while (page.more());
    }

    @Override
    public void found(Node node) {
      nodes++;
      Bytes key = key(node.path());
      if (!rules.include(node)) {
        add(Finding.LEFT_OUT, key, node.data());
        return;
      }
      Bytes known = hashes.remove(key);
      if (known == null) {
        add(Finding.MISSING, key, node.data());
      } else {
        boolean isEqual = known.equals(hash(node.data()));
        add(isEqual ? Finding.EQUAL : Finding.DIFFERENT, key, node.data());
      }
    }

    @Override
    public void unreadable(String path) {
      nodes++;
      skipped(path);
      add(Finding.UNREADABLE, key(path), Bytes.EMPTY);
    }

    /** The keys of a subtree that was not read may all have nodes. */
    @Override
    public void skipped(String path) {
      if (path.equals(source.root())) {
        hashes.clear();
        return;
      }
      hashes.remove(key(path));
      KeyRange below = KeyRange.prefix(key(path).concat(Bytes.of("/")));
      hashes.subMap(below.key(), below.rangeEnd()).clear();
    }

    private void add(Finding finding, Bytes key, Bytes data) {
      counts.merge(finding, 1L, Long::sum);
      if (finding != Finding.EQUAL && finding != Finding.LEFT_OUT) {
        differences.found(finding, key, data);
      }
    }

    @Override
    public void progress() {
      if (nodes - reported >= PROGRESS_NODES) {
        report();
      }
    }

    void report() {
      reported = nodes;
      StringBuilder line =
          new StringBuilder(String.format(Locale.ROOT, "%s %,d nodes", done, nodes));
      counts.forEach((finding, count) ->
          line.append(String.format(Locale.ROOT, ", %,d %s", count, titles.apply(finding))));
      out.accept(line.toString());
    }

    long count(Finding finding) {
      return counts.getOrDefault(finding, 0L);
    }
  }

  private Bytes key(String path) {
    if (path.equals(source.root())) {
      return rootKey;
    }
    int start = source.root().equals("/") ? 1 : source.root().length() + 1;
    return Bytes.of(prefix + path.substring(start));
  }

  private static Bytes hash(Bytes value) {
    return Bytes.of(Hashing.sha256().hashBytes(value.asByteBuffer()).asBytes());
  }
}
