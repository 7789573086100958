package io.cornerstone.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.history.Search.Answer;
import io.cornerstone.testkit.history.Search.Finding;
import io.cornerstone.testkit.history.Search.Obstacle;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the checker with one that tries all orders, on thousands of small histories. */
class RandomHistoryTest {
  private static final int HISTORIES = 4_000;

  /** An operation with its result. */
  private record Pair(Invocation operation, @Nullable Object result) {}

  @Test
  void registers() {
    compare(
        Registers.MODEL,
        Registers.MODEL,
        random ->
            switch (random.nextInt(4)) {
              case 0, 1 -> new Pair(Registers.read("x"), random.nextInt(3));
              case 2 -> new Pair(Registers.write("x", random.nextInt(3)), null);
              default ->
                  new Pair(
                      Registers.compareAndSet("x", random.nextInt(3), random.nextInt(3)),
                      random.nextBoolean());
            });
  }

  @Test
  void counters() {
    compare(
        Counters.MODEL,
        Counters.MODEL,
        random ->
            random.nextBoolean()
                ? new Pair(Counters.get("c"), random.nextInt(3))
                : new Pair(Counters.add("c", 1), 1 + random.nextInt(3)));
  }

  @Test
  void queues() {
    compare(
        Queues.MODEL,
        Queues.MODEL,
        random ->
            random.nextInt(5) < 2
                ? new Pair(Queues.put("q", random.nextInt(3)), null)
                : new Pair(Queues.take("q"), random.nextBoolean() ? null : random.nextInt(3)));
  }

  @Test
  void locks() {
    compare(
        Locks.MODEL,
        Locks.MODEL,
        random -> {
          long token = 1 + random.nextInt(3);
          return switch (random.nextInt(4)) {
            case 0, 1 -> new Pair(Locks.acquire("l"), token);
            case 2 -> new Pair(Locks.release("l", token), null);
            default -> new Pair(Locks.write("l", token), random.nextBoolean());
          };
        });
  }

  /** The ready-made model remembers unknown outcomes; the plain one leaves them to the search. */
  @Test
  void sets() {
    Model<Set<Object>, Invocation> plain =
        Model.of(
            Set.of(),
            (set, operation) -> {
              if (operation.method().equals("elements")) {
                return Step.to(set, set);
              }
              Object element = operation.argument(0);
              boolean isPresent = set.contains(element);
              Set<Object> changed = new HashSet<>(set);
              return switch (operation.method()) {
                case "add" -> Step.to(changed, changed.add(element));
                case "remove" -> Step.to(changed, changed.remove(element));
                default -> Step.to(set, isPresent);
              };
            });
    compare(
        Sets.MODEL,
        plain,
        random -> {
          int element = random.nextInt(2);
          return switch (random.nextInt(5)) {
            case 0, 1 -> new Pair(Sets.add("s", element), random.nextInt(4) > 0);
            case 2 -> new Pair(Sets.remove("s", element), random.nextInt(4) > 0);
            case 3 -> new Pair(Sets.contains("s", element), random.nextBoolean());
            default -> new Pair(Sets.elements("s"), Set.of(element));
          };
        });
  }

  private static void compare(
      Model<?, Invocation> model,
      Model<?, Invocation> reference,
      Function<SplittableRandom, Pair> operations) {
    int explained = 0;
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Call<Invocation>> calls = new ArrayList<>();
      for (int left = 2 + random.nextInt(5); left > 0; left--) {
        calls.add(call(operations.apply(random), random));
      }
      boolean isExplained = isExplained(reference, calls);
      checkOne(model, reference, calls, isExplained, "seed " + seed + ": " + calls);
      explained += isExplained ? 1 : 0;
    }
    assertThat(explained).isBetween(HISTORIES / 20, HISTORIES * 19 / 20);
  }

  private static Call<Invocation> call(Pair pair, SplittableRandom random) {
    long begin = random.nextInt(30);
    return switch (random.nextInt(8)) {
      case 0 -> new Call<>("p", pair.operation, begin, Long.MAX_VALUE, Outcome.UNKNOWN);
      default ->
          new Call<>(
              "p",
              pair.operation,
              begin,
              begin + random.nextInt(15),
              Outcome.returned(pair.result));
    };
  }

  /** The smallest part must be unexplained too, whenever the other calls took effect. */
  private static <S> void checkOne(
      Model<S, Invocation> model,
      Model<?, Invocation> reference,
      List<Call<Invocation>> calls,
      boolean isExplained,
      String description) {
    long deadline = System.nanoTime() + 60_000_000_000L;
    Finding<Invocation> finding = new Search<>(model, calls).run(deadline, 1_000_000);
    assertThat(finding.answer())
        .as(description)
        .isEqualTo(isExplained ? Answer.EXPLAINED : Answer.UNEXPLAINED);
    Obstacle<Invocation> obstacle = finding.obstacle();
    if (obstacle != null) {
      Set<Call<Invocation>> part = new Smallest<>(model, deadline).of(calls, obstacle).calls();
      List<Call<Invocation>> relaxed =
          calls.stream()
              .filter(call -> call.begin() <= obstacle.until())
              .map(call -> part.contains(call) ? call : call.between(-1, Long.MAX_VALUE))
              .toList();
      assertThat(isExplained(reference, relaxed)).as("%s, part %s", description, part).isFalse();
    }
  }

  private static <S> boolean isExplained(Model<S, Invocation> model, List<Call<Invocation>> calls) {
    return isExplained(model, model.initial(), calls);
  }

  /** Tries all orders, and all choices of calls with an unknown outcome. */
  private static <S> boolean isExplained(
      Model<S, Invocation> model, S state, List<Call<Invocation>> rest) {
    if (rest.stream().allMatch(Call::isOptional)) {
      return true;
    }
    for (Call<Invocation> call : rest) {
      if (rest.stream().anyMatch(other -> other.end() < call.begin())) {
        continue;
      }
      Step<S> step = model.step(state, call.operation(), call.outcome());
      if (step.objectionTo(call.outcome()) == null) {
        List<Call<Invocation>> others = new ArrayList<>(rest);
        others.remove(call);
        if (isExplained(model, step.state(), others)) {
          return true;
        }
      }
    }
    return false;
  }
}
