package io.cornerstone.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.wal.Wal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FounderAnswersTest {
  /**
   * Member 1 of the founders 1 to 3 gets answers such as {@code 2:1 2s 3}, in which {@code s} marks
   * a member that has served and {@code l} a learner. A peer without a colon has gone silent.
   */
  @ParameterizedTest
  @CsvSource({
    "2:1 2 3, true",
    "2:1 2s 3, false",
    "2:1 2s 3; 3:1 2 3, true",
    "2:1 2s 3; 2; 3:1 2 3, false",
    "2:1 2 3 4, false",
    "2:1 2s, true",
    "2:1 2s 3s; 3:, true",
    "4:, false",
    "4:1 4s, true",
    "4:1 4s; 4; 5:, false",
    "2:1 2s 4s, false",
    "2:1 2s 4s; 4:1 2s 3s, true",
    "2:1 2s 4s; 2:1 2s, true",
    "4:1 2s 4s 5s; 4; 2:1 2s, true",
    "2:1 2s 4, true",
    "2:1 2s 4sl, true",
  })
  void aClusterThatHasServedNeedsAllItsVoters(String events, boolean suffice) {
    final List<Member> founders = members("1 2 3");
    final InitialCluster initial = new InitialCluster(new Wal.Metadata(1, 1), founders);
    final FounderAnswers answers = new FounderAnswers(initial);
    for (String event : events.split("; ", -1)) {
      final long peer = id(event);
      if (event.contains(":")) {
        answers.put(peer, new ClusterIntroduction(1, members(event.substring(2)), founders));
      } else {
        answers.forget(peer);
      }
    }
    assertThat(answers.suffice()).isEqualTo(suffice);
  }

  private static List<Member> members(String words) {
    return Stream.of(words.split(" "))
        .filter(word -> !word.isEmpty())
        .map(word ->
            Member.newBuilder()
                .setID(id(word))
                .addAllClientURLs(word.contains("s") ? List.of("http://a:1") : List.of())
                .setIsLearner(word.contains("l"))
                .build())
        .toList();
  }

  private static long id(String word) {
    return Long.parseLong(word.substring(0, 1));
  }
}
