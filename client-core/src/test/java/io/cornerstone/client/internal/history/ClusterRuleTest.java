package io.cornerstone.client.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.history.ClusterQuestion.Answer;
import io.cornerstone.client.internal.history.ClusterQuestion.Named;
import io.cornerstone.client.internal.history.ClusterQuestion.Unnamed;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.StatusCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterRuleTest {
  /** A digit is a cluster id; {@code ?} is pending, {@code x} has failed, {@code -} never tells. */
  private static ClusterRule.Next next(String replies) {
    Map<String, Answer> answers = new LinkedHashMap<>();
    for (char reply : replies.toCharArray()) {
      answers.put(
          "e" + answers.size(),
          switch (reply) {
            case '?' -> Unnamed.PENDING;
            case 'x' -> Unnamed.FAILED;
            case '-' -> Unnamed.NEVER;
            default -> new Named(reply - '0');
          });
    }
    return ClusterRule.next(answers);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          ???,   wait
          1??,   wait
          1?,    wait
          12?,   wait
          1x?,   wait
          11??,  wait
          xx?,   wait
          --?,   wait
          11?,   use 1
          211,   use 1
          2?222, use 2
          1x,    use 1
          xx2,   use 2
          -1-,   use 1
          xxx,   ask again
          --,    use any
          x-x,   use any
          12,    split
          123,   split
          12x,   split
          12-,   split
          1122,  split
          112xx, split
          """)
  void decides(String replies, String expected) {
    String decision =
        switch (next(replies)) {
          case ClusterRule.Wait() -> "wait";
          case ClusterRule.Use(long id) -> "use " + id;
          case ClusterRule.UseAny() -> "use any";
          case ClusterRule.AskAgain() -> "ask again";
          case ClusterRule.Split _ -> "split";
        };

    assertThat(decision).isEqualTo(expected);
  }

  @Test
  void aSplitNamesEachClusterWithItsEndpoints() {
    assertThat(next("1x21"))
        .isInstanceOfSatisfying(
            ClusterRule.Split.class,
            split ->
                assertThat(split.reason())
                    .contains("cluster 1 at [e0, e3], cluster 2 at [e2]", "--initial-cluster"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | UNAVAILABLE        | Connection refused             | false | FAILED
          true  | DEADLINE_EXCEEDED  | late                           | false | FAILED
          true  | RESOURCE_EXHAUSTED | etcdserver: too many requests  | false | FAILED
          true  | UNIMPLEMENTED      | Method not found               | false | NEVER
          true  | INVALID_ARGUMENT   | etcdserver: user name is empty | true  | NEVER
          true  | UNKNOWN            | auth: user name is empty       | true  | NEVER
          true  | PERMISSION_DENIED  | etcdserver: permission denied  | true  | NEVER
          """)
  void onlyALastingRefusalEndsTheQuestions(
      boolean isSent, StatusCode code, String text, boolean needsWatch, Unnamed answer) {
    Failure failure = Failure.of(isSent, code, text);

    assertThat(ClusterQuestion.needsWatch(failure)).isEqualTo(needsWatch);
    assertThat(ClusterQuestion.answer(failure)).isEqualTo(answer);
  }
}
