package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.mutation.Mutation;
import io.cornerstone.mutation.PlantedBugs;
import java.util.List;

/** The tests of the line must detect each of these bugs. Runs with {@code -Dmutations}. */
class LineMutationTest extends PlantedBugs {
  private static final String SOURCES = "src/main/java/io/cornerstone/recipes/queue/internal/line/";

  @Override
  protected List<Mutation> mutations() {
    return List.of(
        inRule("two consumers race for one item", "items.free() > rank", "items.free() >= rank"),
        inRule("the first consumer is late for a delayed item", "rank == 0 ? 0 :", ""),
        inRule(
            "an item with a time in the past evicts live consumers",
            "isWokenByClock ? new",
            "true ? new"),
        inRule(
            "each backlog evicts live consumers",
            "claim.leavesBacklog() && !claim.hasWaited()",
            "claim.leavesBacklog()"),
        inRule(
            "the line turns for ever for an item that no consumer can take",
            "place.isCrowded() && holdsBackNewItem",
            "place.isCrowded()"),
        inRule("a consumer that keeps up gives way", "claim.overlaps() ?", "true ?"),
        inRule("the last consumer gives way", "!place.hasOthersBehind()", "false"),
        inRule(
            "a dead consumer stays in a short line",
            "return claim.wasOverdue() ||",
            "return (claim.wasOverdue() && place.isCrowded()) ||"),
        bug("a live first consumer counts as silent", "HeadSilence", "sumMillis = 0;", "")
            .detectedBy(HeadSilenceTest.class),
        bug("one session holds the front", "LineView", " || isBehindOneSession()", "")
            .detectedBy(LineViewTest.class),
        bug(
                "a consumer misses its removal from the line",
                "LineView",
                "isRemoved |= key.equals(own);",
                "")
            .detectedBy(LineViewTest.class));
  }

  private static Mutation inRule(String name, String original, String replacement) {
    return bug(name, "TurnRule", original, replacement).detectedBy(TurnRuleTest.class);
  }

  private static Mutation bug(String name, String type, String original, String replacement) {
    return new Mutation("line: " + name, SOURCES + type + ".java", original, replacement);
  }
}
