package io.cornerstone.recipes.queue.internal.take;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.scan.Cursor;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimRuleTest {
  private static final QueueKeys LAYOUT = new QueueKeys("q");
  private static final Header HEADER = new Header(1, 1, 100, 1);
  private static final long NOW = 1_000;
  private static final DelayedFront.Items NONE_DELAYED = new DelayedFront.Items(List.of(), false);
  private static final QueueSpec<String> SPEC =
      new QueueSpec<>(
          LAYOUT,
          Codec.UTF8,
          QueueOptions.DEFAULT.withDeliveriesMax(3),
          InstantSource.fixed(Instant.ofEpochMilli(NOW)));

  private static KeyValue item(Bytes key, int deliveries) {
    return new KeyValue(key, Bytes.of(Integer.toString(deliveries)), 1, 1, 1, LeaseId.NONE);
  }

  private static String id(int number) {
    return ItemIds.id(5, number + 1, "w", 0);
  }

  /** The first of the free items is held back if {@code first} says so, or else exhausted. */
  private static Backlog backlog(int free, String first, int due, String read) {
    List<KeyValue> ready =
        IntStream.range(0, free)
            .mapToObj(i -> item(LAYOUT.ready(id(i)), i == 0 && first.equals("exhausted") ? 3 : 0))
            .toList();
    Bytes floor = LAYOUT.allReady().key();
    Bytes from = read.equals("skipping") ? LAYOUT.ready(id(0)) : floor;
    Bytes until = read.equals("bounded") ? LAYOUT.ready(id(50)) : null;
    List<GetResult> results =
        List.of(
            new GetResult(HEADER, ready, read.equals("cut"), free),
            new GetResult(HEADER, List.of(), false, 0),
            new GetResult(HEADER, List.of(), false, 0), // No delivery,
            new GetResult(HEADER, List.of(), false, 1)); // but an item before the cursor.
    Cursor cursor = new Cursor(floor, from, until, 1, 0, 0, false);
    return new Backlog(
        SPEC,
        cursor,
        cursor.found(HEADER.revision(), results.iterator()),
        IntStream.range(0, due).mapToObj(i -> item(LAYOUT.later(NOW, id(90 + i)), 0)).toList(),
        kv -> first.equals("held") && kv.equals(ready.get(0)));
  }

  private static String text(ClaimRule.Next next) {
    if (next instanceof ClaimRule.Read read) {
      return "read after " + read.moves().size();
    }
    return next instanceof ClaimRule.Claim claim ? "claim " + claim.candidates().size() : "wait";
  }

  private static ClaimRule rule(boolean keepsOrder, int yieldsTo) {
    return new ClaimRule(
        new Demand(2, false, new WorkerTakes(SPEC.attempts(), keepsOrder), yieldsTo), 2);
  }

  @ParameterizedTest
  @CsvSource({
    // free items, the first, due items, the read, in order, consumers ahead
    "2, usual, 0, skipping, false, 0, read after 0",
    "2, held, 1, whole, true, 0, wait",
    "2, held, 0, whole, false, 0, claim 1",
    "2, exhausted, 0, whole, false, 0, read after 1",
    "2, exhausted, 2, whole, false, 0, read after 3",
    "1, usual, 0, bounded, false, 0, read after 0",
    "2, usual, 0, bounded, false, 0, claim 2",
    "1, usual, 0, whole, false, 0, claim 1",
    "2, usual, 0, whole, false, 2, wait",
    "3, usual, 0, whole, false, 2, claim 3",
    "2, usual, 0, cut, false, 2, claim 2",
    "1, held, 0, cut, false, 0, read after 0",
    "0, usual, 0, whole, false, 0, wait"
  })
  void afterARead(
      int free,
      String first,
      int due,
      String read,
      boolean keepsOrder,
      int ahead,
      String expected) {
    Backlog backlog = backlog(free, first, due, read);
    assertThat(text(rule(keepsOrder, ahead).after(backlog, NONE_DELAYED, NOW, NOW)))
        .isEqualTo(expected);
  }

  @Test
  void aCallerGivesUpOnlyAfterALookBelowTheFloor() {
    ClaimRule rule = new ClaimRule(new Demand(1, true, null, 0), 1);
    Backlog empty = backlog(0, "usual", 0, "whole");
    assertThat(rule.after(empty, NONE_DELAYED, NOW, NOW)).isInstanceOf(ClaimRule.Sweep.class);
    assertThat(rule.after(empty, NONE_DELAYED, EmptyRead.NEVER, NOW))
        .isInstanceOf(ClaimRule.Wait.class);
  }

  @Test
  void aStreamOfDueItemsDoesNotKeepAnAttemptFromClaiming() {
    ClaimRule rule = rule(false, 0);
    assertThat(
            Stream.of(2, 2, 0)
                .map(free ->
                    text(rule.after(backlog(free, "usual", 1, "whole"), NONE_DELAYED, NOW, NOW))))
        .containsExactly("read after 1", "claim 2", "read after 1");
  }
}
