package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The holder has asked at revision 10, and has taken over at 25. Others wait since 20, 30 and 40.
 */
class HolderViewsTest {
  private static Optional<HoldStarts.Start> start(long takeOver, long compacted, long... observed) {
    List<Participant> line = new ArrayList<>();
    for (long token = 10; token <= 40; token += 10) {
      line.add(
          Samples.participant(
              token, token == 10 ? Participant.Role.HOLDER : Participant.Role.WAITER, ""));
    }
    Recipe lock =
        new Recipe.Line(
            new RecipeId(RecipeId.Shape.LINE, "a"), List.of(RecipeKind.LOCK), line, 0, true, 50);
    Map<Long, Instant> times = new HashMap<>();
    Arrays.stream(observed)
        .forEach(revision -> times.put(revision, Instant.ofEpochSecond(revision)));
    HoldStarts starts =
        new HoldStarts(revision ->
            revision < compacted
                ? Optional.empty()
                : Optional.of(Set.of(revision < takeOver ? 5L : 10L)));
    return Optional.ofNullable(starts.of(lock, times).get(10L));
  }

  private static HoldStarts.Start at(long second, boolean isExact) {
    return new HoldStarts.Start(Instant.ofEpochSecond(second), isExact);
  }

  @Test
  void aHolderThatDidNotWaitHoldsSinceItsRequest() {
    assertThat(start(10, 0)).contains(at(10, true));
  }

  @Test
  void aLaterWaiterGivesABound() {
    assertThat(start(25, 0)).contains(at(30, false));
    assertThat(start(10, 40)).contains(at(40, false));
    assertThat(start(45, 0)).isEmpty();
  }

  @Test
  void anObservedDeletionGivesTheTime() {
    assertThat(start(25, 0, 3, 22, 25, 35, 60)).contains(at(25, true));
  }

  private static String name(String application, String instance, String host) {
    return ProcessNames.of(new Identity(application, instance, host, 7, Instant.EPOCH));
  }

  @Test
  void aProcessWithoutANameIsNamedByApplicationAndHost() {
    assertThat(name("Shop", "process 7", "web-1")).isEqualTo("Shop on web-1 (process 7)");
    assertThat(name("Shop", "process 7 on web-1", "web-1")).isEqualTo("Shop on web-1 (process 7)");
    assertThat(name("", "", "")).isEqualTo("process 7");
    assertThat(name("Shop", "blue", "web-1")).isEqualTo("blue");
  }
}
