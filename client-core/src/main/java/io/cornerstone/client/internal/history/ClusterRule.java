package io.cornerstone.client.internal.history;

import static java.util.stream.Collectors.joining;

import io.cornerstone.client.internal.history.ClusterQuestion.Answer;
import io.cornerstone.client.internal.history.ClusterQuestion.Named;
import io.cornerstone.client.internal.history.ClusterQuestion.Unnamed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the cluster from the answers of all endpoints, so that clients with the same endpoints
 * choose the same one, or none. A majority is more than half of all endpoints, and not only of
 * those that have answered. Pure.
 */
public final class ClusterRule {
  /** The start of the reason of a {@link Split}. */
  public static final String SPLIT = "the endpoints belong to different clusters";

  /** What to do next. */
  public sealed interface Next permits Wait, Use, UseAny, AskAgain, Split {}

  /** Further answers can change the result. */
  public record Wait() implements Next {}

  /** Calls go to this cluster. */
  public record Use(long clusterId) implements Next {}

  /** The endpoints that work will never name their cluster, so waiting would not help. */
  public record UseAny() implements Next {}

  /** No endpoint works. */
  public record AskAgain() implements Next {}

  /** Calls fail for this reason, which names the clusters. */
  public record Split(String reason) implements Next {}

  private ClusterRule() {}

  /**
   * Decides after each answer.
   *
   * @param answers by endpoint; a question that has timed out has failed
   */
  public static Next next(Map<?, Answer> answers) {
    Map<Long, List<String>> clusters = new LinkedHashMap<>();
    answers.forEach((endpoint, answer) -> {
      if (answer instanceof Named(long id)) {
        clusters.computeIfAbsent(id, _ -> new ArrayList<>()).add(endpoint.toString());
      }
    });
    boolean isComplete = !answers.containsValue(Unnamed.PENDING);
    for (Map.Entry<Long, List<String>> cluster : clusters.entrySet()) {
      if (cluster.getValue().size() * 2 > answers.size() || (isComplete && clusters.size() == 1)) {
        return new Use(cluster.getKey());
      }
    }
    if (!isComplete) {
      return new Wait();
    }
    if (clusters.isEmpty()) {
      return answers.containsValue(Unnamed.NEVER) ? new UseAny() : new AskAgain();
    }
    return new Split(reason(clusters));
  }

  private static String reason(Map<Long, List<String>> clusters) {
    String named =
        clusters.entrySet().stream()
            .map(one -> "cluster %x at %s".formatted(one.getKey(), one.getValue()))
            .collect(joining(", "));
    return SPLIT
        + ", and none has a majority of them: "
        + named
        + "; list the members of one cluster only, or check that the servers were started with"
        + " the same --initial-cluster";
  }
}
