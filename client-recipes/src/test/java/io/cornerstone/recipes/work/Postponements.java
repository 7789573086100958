package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.work.WorkId.Kind;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.testkit.simulation.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds in the history of the store what the postponements of one name have written. */
public final class Postponements {
  private final World world;
  private final String name;
  private final List<Run> postponed = new ArrayList<>();

  /**
   * One delivery.
   *
   * @param token the revision of its claim
   */
  private record Run(QueueKeys keys, String id, int attempt, long token) {}

  public Postponements(World world, String name) {
    this.world = world;
    this.name = name;
  }

  /** A handler whose hold is uncertain has failed by that, whatever it throws. */
  public void note(Delivery<?> item) {
    if (item.isHeld()) {
      postponed.add(
          new Run(new QueueKeys(name), item.itemId(), item.deliveries(), item.fencingToken()));
    }
  }

  public void note(TimerRun<?> run) {
    if (run.hold().isHeld()) {
      String id = TimerKeys.itemId(run.key(), run.scheduledAt().toEpochMilli());
      postponed.add(
          new Run(new TimerKeys(name).queue(), id, run.attempt(), run.hold().fencingToken()));
    }
  }

  /** Checks that no stored postponement counts, and returns the kinds of the stored ones. */
  public Set<Kind> check(Client client) {
    Set<Kind> checked = new HashSet<>();
    for (Run run : postponed) {
      List<KeyValue> written = endOf(client, run);
      for (KeyValue entry : written) {
        if (run.keys().allLater().contains(entry.key()) && !isOfNewTimer(run, entry)) {
          assertThat(DeliveryCount.of(entry.value()).deliveries())
              .as("%s", run)
              .isEqualTo(run.attempt() - 1);
          assertThat(written).noneMatch(kv -> kv.value().utf8().contains("Postpone"));
          checked.add(run.keys().isOfTimers() ? Kind.TIMER : Kind.QUEUE);
        }
      }
    }
    return checked;
  }

  /** A timer that was cancelled and set again during the run can have the same due time. */
  private static boolean isOfNewTimer(Run run, KeyValue entry) {
    return run.keys().isOfTimers()
        && QueueKeys.dueMillis(entry.key()) == TimerKeys.runMillis(run.id());
  }

  /** Returns the keys of an item that the first change after its claim has written. */
  private List<KeyValue> endOf(Client client, Run run) {
    KeyRange entry = KeyRange.single(run.keys().ready(run.id()));
    long revision = run.token() + 1;
    while (read(client, entry, revision).stream().anyMatch(kv -> kv.modRevision() == run.token())) {
      revision++;
    }
    long end = revision;
    return read(client, KeyRange.prefix(name), end).stream()
        .filter(kv -> kv.modRevision() == end)
        .filter(kv ->
            kv.key().utf8().endsWith(run.id()) || kv.key().equals(run.keys().content(run.id())))
        .toList();
  }

  private List<KeyValue> read(Client client, KeyRange range, long revision) {
    return world.await(client.kv().get(range, GetOptions.DEFAULT.withRevision(revision))).kvs();
  }
}
