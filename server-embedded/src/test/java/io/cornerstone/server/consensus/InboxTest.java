package io.cornerstone.server.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.raft.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
  @Test
  void beyondTheBudgetOnlySmallMessagesAndASingleLargeOneAreKept() {
    MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
    List<Long> refused = new ArrayList<>();
    try (SerialExecutor thread = new ThreadScheduler((name, failure) -> {}).serial("inbox")) {
      check(
          new Inbox(thread, () -> {}, memory, (from, commands, limit) -> refused.add(from)),
          memory);
    }
    assertThat(refused).containsExactly(2L, 2L);
  }

  private static void check(Inbox inbox, MemoryBudget memory) {
    ByteString command = ByteString.copyFrom(new byte[(int) memory.queueBytes()]);
    Message large = new Message.ForwardedProposals(List.of(command));
    Message small = new Message.Heartbeat(1, 1, 1);
    for (int round = 0; round < 2; round++) {
      inbox.received(2, List.of(large, large, small));
      assertThat(inbox.takeMessages().stream().map(one -> one.message().equals(large)))
          .containsExactly(true, false);
    }
  }
}
