package io.cornerstone.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.proxy.Proxies;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Compares the responses to random commands of several users, whose permissions change all the
 * time, with those of etcd 3.6. {@code -Doperations=300000 -Dcornerstone.seed=7} runs more and
 * other commands.
 */
class AccessDifferentialIT {
  private static final int SHOWN = 40;

  @Test
  void permitsWhatEtcdPermits() throws InterruptedException {
    run(Target.CORNERSTONE, Integer.getInteger("operations", 400));
  }

  @Test
  @EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
  void permitsWhatEtcdPermitsThroughTheProxy() throws InterruptedException {
    run(Target.PROXY, Integer.getInteger("operations", 400));
  }

  private void run(Target target, int operations) throws InterruptedException {
    Optional<Judge> judge = Judge.find();
    Assumptions.assumeTrue(judge.isPresent(), Judge.MISSING);
    Assumptions.assumeFalse(judge.orElseThrow().isOlder(), "etcd before 3.6 checks less");

    RandomAccess commands = new RandomAccess(new Random(Long.getLong("cornerstone.seed", 1)));
    Deque<String> last = new ArrayDeque<>();
    int denied = 0;
    try (Target.Running ours = target.start();
        Target.Running theirs = Target.ETCD.start();
        ScriptRun left = new ScriptRun(ours, ours.wipe());
        ScriptRun right = new ScriptRun(theirs, theirs.wipe())) {
      assertThat(left.run(RandomAccess.SETUP)).isEqualTo(right.run(RandomAccess.SETUP));
      for (int i = 0; i < operations; i++) {
        List<String> lines = commands.next();
        last.addAll(lines);
        while (last.size() > SHOWN) {
          last.removeFirst();
        }
        List<String> response = left.run(lines);
        denied += response.toString().contains("permission denied") ? 1 : 0;
        var isSame = assertThat(response).as("command %s, after %s", i, last);
        if (response.toString().contains("role permissions=")) {
          // etcd lists permissions from the same key in no order.
          isSame.containsExactlyInAnyOrderElementsOf(right.run(lines));
        } else {
          isSame.isEqualTo(right.run(lines));
        }
      }
    }
    System.out.printf(
        "%d operations with equal responses, %d of them denied%n", operations, denied);
  }
}
