package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.recipes.RecipeText;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The number of permits that is shown for a semaphore whose contenders have different ones. */
class ShownPermitsTest {
  private static final LeaseId LEASE = new LeaseId(0x1234_5678_9abc_def0L);

  private final Timeline timeline =
      new Timeline(
          new RecipeId(RecipeId.Shape.LINE, "s"), new Reads.Keys(Map.of(), true, 1), Map.of());

  /** The number "lock" stands for a key of a lock with the same name. */
  private void put(int place, String number) {
    Bytes key = Bytes.of("s/" + LEASE.hex() + "-" + place);
    Bytes value = Bytes.of(number.equals("lock") ? "" : "permits=" + number + " s");
    KeyValue kv = new KeyValue(key, value, place + 1, timeline.revision() + 1, 1, LEASE);
    timeline.apply(List.of(new WatchEvent.Put(kv, Optional.empty(), false)), Instant.EPOCH);
  }

  private Recipe.Line queue(String numbers) {
    int place = 0;
    for (String number : numbers.split(" ", -1)) {
      put(++place, number);
    }
    return timeline.current().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "3 3 3 1 1,     3, 1, 3",
    "3 3 3 1 2,     3, 2, 3",
    "1 3 3 3,       3,  , 3",
    "3 2,           3,  , 2",
    "3 1 lock lock, 3, 1, 2",
    "2 2 lock,      2,  , 2"
  })
  void theJsonHasTheHighestNumberAndTheWaitersMayHaveALowerOne(
      String numbers, int highest, Integer ofWaiters, int holders) {
    Recipe.Line line = queue(numbers);

    assertThat(RecipeJson.of(line).get("permits").getAsInt()).isEqualTo(highest);
    assertThat(line.lowerPermitsOfWaiters()).isEqualTo(Optional.ofNullable(ofWaiters));
    assertThat(line.holders()).hasSize(holders);
  }

  @Test
  void theTextFollowsAWaiterThatStoresANewNumber() {
    assertThat(text(queue("2 2 2")))
        .contains("2 of 2 permits held, 1 waiting")
        .doesNotContain("limit");

    put(3, "1");

    assertThat(text(timeline.current().orElseThrow()))
        .contains("2 of 2 permits held, 1 waiting under a limit of 1");
    assertThat(timeline.handOvers()).hasSize(2);
  }

  private static String text(Recipe recipe) {
    return new RecipeText(Instant.EPOCH, false).details(recipe);
  }
}
