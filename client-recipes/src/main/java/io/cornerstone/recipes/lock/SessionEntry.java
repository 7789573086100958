package io.cornerstone.recipes.lock;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.contention.JointHold;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import io.cornerstone.recipes.internal.contention.QueueRule;
import io.cornerstone.recipes.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A request with one key for each rule, all attached to one session. */
record SessionEntry(Session session, List<QueueRule> rules) implements JointAcquirer.Entry {
  @Override
  public CompletableFuture<List<JointAcquirer.Part>> open() {
    return CompletableFuture.completedFuture(
        rules.stream()
            .map(
                rule ->
                    new JointAcquirer.Part(
                        rule, new ContenderKey(session, rule.ownPrefix(), rule.value())))
            .toList());
  }

  @Override
  public Hold admitted(List<OwnedKey> keys) {
    return new JointHold(session.client(), keys, () -> {});
  }
}
