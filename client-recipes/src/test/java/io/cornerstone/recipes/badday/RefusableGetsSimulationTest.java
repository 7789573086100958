package io.cornerstone.recipes.badday;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.stm.Isolation;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.txn.Op;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No write travels with a get that a member can refuse, which would let the members of etcd before
 * 3.7 diverge. {@link BadDaySimulationTest} checks that for each recipe, in each of its scenarios.
 */
class RefusableGetsSimulationTest {
  @Test
  void theCheckFindsEachKindOfRefusableGet() {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, false);
          Op put = Op.put("shop/a", "1");
          Op old = Op.get("shop/b", GetOptions.DEFAULT.withRevision(1));
          world.await(site.admin.txn().then(put, Op.get(KeyRange.prefix("shop/"))).commit());
          world.await(site.admin.txn().then(old, Op.get("other")).commit());
          assertThat(site.sent.refusable("shop/")).isEmpty();

          Op nested = new Op.Nested(List.of(), List.of(Op.get("other")), List.of());
          world.await(site.admin.txn().then(put, old, nested).commit());
          Op tooWide = Op.get(KeyRange.between("shop/", "t"));
          world.await(site.admin.txn().then(Op.delete("shop/a")).otherwise(tooWide).commit());
          assertThat(site.sent.refusable("shop/")).hasSize(3);
        });
  }

  /** The body reads at a revision, and has a conflict. No request with a write has any get. */
  @ParameterizedTest
  @EnumSource
  void aCommitOfStmHasNoGet(Isolation isolation) {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, false);
          Client client = site.admin;
          Instance app = new Instance(site, "app", "app", 0);
          Stm stm = Stm.of(app.coordinator.client()).withIsolation(isolation);
          int[] attempts = {0};
          Stm.Body<Integer, RuntimeException> body =
              tx -> {
                int found = tx.range(KeyRange.prefix("read/")).size();
                found += tx.get("a").isPresent() ? 1 : 0;
                if (attempts[0]++ == 0) {
                  world.await(client.kv().put("a", "theirs"));
                }
                tx.put("a", "ours");
                tx.delete("b");
                return found;
              };
          stm.call(body);
          try (var hold = app.coordinator.lock(Row.NAME).acquire(Row.WAIT)) {
            stm.guardedBy(hold).call(body);
          }

          assertThat(attempts[0]).isEqualTo(isolation == Isolation.READ_COMMITTED ? 2 : 3);
          assertThat(site.sent.refusable(Row.NAME)).isEmpty(); // Only the lock has such keys.
          assertThat(site.sent.refusable("nothing")).as("the gets of the lock").isNotEmpty();
        });
  }
}
