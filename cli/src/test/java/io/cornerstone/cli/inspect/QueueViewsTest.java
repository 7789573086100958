package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class QueueViewsTest {
  private final QueueRates rates = new QueueRates(Instant.EPOCH);

  private static WatchEvent created(String part) {
    return new WatchEvent.Put(Samples.key("q/" + part + Samples.ITEM, 1), Optional.empty());
  }

  private static WatchEvent deleted(String part, long revision) {
    return new WatchEvent.Delete(Bytes.of("q/" + part + Samples.ITEM), revision, Optional.empty());
  }

  private QueueRates.Rates at(long second) {
    return rates.of("q", Instant.ofEpochSecond(second)).orElseThrow();
  }

  @Test
  void ratesCoverTheLastMinuteAndOnlyAnAckIsDone() {
    rates.add(
        List.of(created("body/"), created("ready/"), created("body/"), created("dead/")),
        Instant.EPOCH);
    rates.add(
        List.of(
            deleted("body/", 2),
            deleted("taken/", 2),
            deleted("body/", 4),
            deleted("body/", 3),
            deleted("dead/", 3)),
        Instant.EPOCH);

    assertThat(rates.of("q", Instant.ofEpochMilli(999))).isEmpty();
    assertThat(at(2)).isEqualTo(new QueueRates.Rates(1, 0.5, 0.5, Duration.ofSeconds(2)));
    assertThat(at(61)).isEqualTo(new QueueRates.Rates(0, 0, 0, Duration.ofMinutes(1)));
    rates.reset(Instant.ofEpochSecond(3));
    assertThat(at(5)).isEqualTo(new QueueRates.Rates(0, 0, 0, Duration.ofSeconds(2)));
  }

  private static boolean lacksConsumer(long waiting, String mode) {
    List<Participant> one = List.of(Samples.participant(1, Participant.Role.MEMBER, mode));
    RecipeId id = new RecipeId(RecipeId.Shape.QUEUE, "q");
    return new Recipe.Queue(
            id, waiting, 0, 0, 1, Optional.empty(), Optional.empty(), Progress.NONE, one, true, 1)
        .lacksConsumer();
  }

  @Test
  void onlyWaitingItemsNeedAConsumer() {
    assertThat(lacksConsumer(1, "producer")).isTrue();
    assertThat(lacksConsumer(0, "producer")).isFalse();
    assertThat(lacksConsumer(1, "consumer")).isFalse();
    assertThat(lacksConsumer(1, "item")).isFalse();
  }

  @Test
  void aPayloadIsCutBetweenCharacters() {
    Recipe.Item item = new Recipe.Item(Samples.ITEM, 1, Optional.empty());
    for (String start : List.of("", "a", "ab", "abc")) {
      String text = start + Character.toString(0x1F600).repeat(2000);
      assertThat(text)
          .startsWith(
              RecipeJson.of(DeadItem.of(item, Bytes.of(text), Optional.empty()))
                  .get("payload")
                  .getAsString());
    }
    assertThat(
            DeadItem.of(item, Bytes.fromHex("80".repeat(5000)), Optional.empty()).payload().size())
        .isEqualTo(DeadItem.PAYLOAD_BYTES_MAX);
  }

  @Test
  void anEarlierErrorIsNotGivenAsTheCause() {
    Recipe.Item twice = new Recipe.Item(Samples.ITEM, 2, Optional.empty());
    IntFunction<String> cause =
        delivery ->
            DeadItem.of(
                    twice,
                    Bytes.EMPTY,
                    Optional.of(new StoredFailure("full\ndisk", Instant.EPOCH, "a", delivery)))
                .cause();
    assertThat(cause.apply(2)).isEqualTo("full");
    assertThat(cause.apply(1)).startsWith("unknown").endsWith("before: full");
  }
}
