package io.cornerstone.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.StartWarnings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stored peer URL may have a login, as in the data of etcd. Messages leave the login out. */
class LoginInPeerUrlTest {
  @Test
  void theWarningOfAnUnusableUrl() throws Exception {
    final List<Member> members = List.of(member("http://anna:hidden too@host:1"));
    final List<String> lines =
        StartWarnings.with(
            "not usable",
            () -> {
              assertThat(PeerUrls.of(members, 1, List.of()).others().get(2L)).isEmpty();
              return () -> {};
            });
    assertThat(lines).singleElement().asString().contains("host:1").doesNotContain("hidden");
  }

  @Test
  void theAdviceToAddAMemberAgain() {
    assertThat(ServedCheck.served(1, "a", member("http://anna:hidden@host:1")))
        .hasMessageContaining("--peer-urls=http://host:1")
        .hasMessageNotContaining("hidden");
  }

  private static Member member(String url) {
    return Member.newBuilder().setID(2).addPeerURLs(url).build();
  }
}
