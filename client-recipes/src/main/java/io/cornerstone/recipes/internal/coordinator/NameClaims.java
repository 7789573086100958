package io.cornerstone.recipes.internal.coordinator;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.coordinator.NameUse.Relation;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds names that are in use for two kinds of recipes: at once within one coordinator, and by
 * their {@linkplain Note notes} in other processes. Thread-safe.
 */
public final class NameClaims {
  private static final Log LOG = Log.of(NameClaims.class);
  private static final int WARNINGS_MAX = 1_000;

  /** Locks can have a new name for each call, so only some names are checked in each interval. */
  private static final int SAMPLES_MAX = 16;

  private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);
  private static final GetOptions OLDEST =
      GetOptions.DEFAULT
          .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.ASCENDING)
          .withLimit(8);

  private final Client client;
  private final Once warnings = new Once(WARNINGS_MAX);
  private volatile Samples samples;

  /** For each name, the number of claims of each use. */
  @GuardedBy("this")
  private final Map<String, Multiset<NameUse>> claims = new HashMap<>();

  private record Samples(Once names, Deadline end) {}

  NameClaims(Client client) {
    this.client = client;
    this.samples = newSamples(client);
  }

  private static Samples newSamples(Client client) {
    return new Samples(new Once(SAMPLES_MAX), Deadline.after(SAMPLE_INTERVAL, client));
  }

  /**
   * Records a use until the result is closed.
   *
   * @throws IllegalStateException if the name is in use for a kind that cannot share it
   */
  public Registration claim(String name, NameUse use) {
    for (NameUse other : add(name, use)) {
      warn(name, use, other, "this instance");
    }
    Slot claim = new Slot();
    claim.put(() -> remove(name, use));
    return claim;
  }

  /** As {@link #claim(String, NameUse)}, for all of the names or none. */
  public Registration claim(List<String> names, NameUse use) {
    if (names.size() == 1) {
      return claim(names.get(0), use);
    }
    List<Registration> made = new ArrayList<>();
    Registration all = () -> made.forEach(Registration::close);
    try {
      names.forEach(name -> made.add(claim(name, use)));
    } catch (IllegalStateException conflict) {
      all.close();
      throw conflict;
    }
    return all;
  }

  /** Records a use of a name, and returns the uses that the name had before. */
  private synchronized List<NameUse> add(String name, NameUse use) {
    Multiset<NameUse> uses =
        claims.computeIfAbsent(name, free -> EnumMultiset.create(NameUse.class));
    List<NameUse> others = List.copyOf(uses.elementSet());
    for (NameUse other : others) {
      if (use.relationTo(other).isRefused()) {
        throw new IllegalStateException(Printable.of(describe(name, use, other, "this instance")));
      }
    }
    uses.add(use);
    return others;
  }

  private synchronized void remove(String name, NameUse use) {
    claims.computeIfPresent(name, (same, uses) -> uses.remove(use) && uses.isEmpty() ? null : uses);
  }

  /** Reads in the background how other processes use a name now, and warns. */
  public void checkOthers(String name, NameUse use) {
    var _ =
        client
            .kv()
            .get(KeyRange.prefix(name + Note.INFIX), OLDEST)
            .thenAccept(found ->
                found.kvs().stream()
                    .filter(kv ->
                        kv.key().utf8().lastIndexOf('/') < name.length() + Note.INFIX.length())
                    .flatMap(kv -> Note.decode(kv.value()).stream())
                    .forEach(note ->
                        use.otherUseOf(note)
                            .ifPresent(
                                other -> warn(name, use, other, note.identity().instance()))));
  }

  /** As {@link #checkOthers}, at a bounded rate. */
  public void sampleOthers(String name, NameUse use) {
    if (samples.end().leftNanos() == 0) {
      samples = newSamples(client);
    }
    if (samples.names().isFirst(use + name)) {
      checkOthers(name, use);
    }
  }

  private void warn(String name, NameUse use, NameUse other, String user) {
    if (use.relationTo(other) != Relation.INDEPENDENT
        && warnings.isFirst(EnumSet.of(use, other) + name)) {
      LOG.warn("{}", describe(name, use, other, user));
    }
  }

  private static String describe(String name, NameUse use, NameUse other, String user) {
    return "the name %s is used for %s, and by %s for %s: %s"
        .formatted(name, use.title(), user, other.title(), use.relationTo(other).problem);
  }
}
