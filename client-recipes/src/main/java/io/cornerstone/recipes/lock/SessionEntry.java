package io.cornerstone.recipes.lock;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.JointHold;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.session.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A request with one key for each rule, all attached to one session. */
record SessionEntry(Session session, List<QueueRule> rules) implements JointAcquirer.Entry {
  @Override
  public CompletableFuture<List<JointAcquirer.Part>> open() {
    Set<QueueRule> seen = new HashSet<>();
    List<JointAcquirer.Part> parts = new ArrayList<>();
    for (QueueRule rule : rules) {
      ContenderKey place =
          seen.add(rule) // One key stands for all permits of a request.
              ? new ContenderKey(session, rule)
              : new ContenderKey(session, rule.ownPrefix(), rule.value());
      parts.add(new JointAcquirer.Part(rule, place));
    }
    return ParkingFuture.completedFuture(parts);
  }

  @Override
  public Hold admitted(List<OwnedKey> keys) {
    return new JointHold(session.client(), keys, rules.get(0).permits() > 1, () -> {});
  }
}
