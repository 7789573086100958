package io.cornerstone.it.durations;

import static io.cornerstone.it.durations.Rig.NAME;
import static io.cornerstone.it.durations.Rig.WHILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheOptions;
import io.cornerstone.client.cache.Freshness;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.lease.GrantResult;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.TimeToLiveResult;
import io.cornerstone.client.lock.LockService;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmOptions;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** The rows of {@link LargestDurationsIT} for the client. */
record ClientRows(Rows rows) {
  void add() {
    addConfig();
    addTimeouts();
    addLeases();
    addPauses();
  }

  private void addConfig() {
    rows.refused(
        "ClientConfig.withCallTimeout(Duration)", "to 24h", ClientConfig.DEFAULT::withCallTimeout);
    rows.refused(
        "ClientConfig.withConnectTimeout(Duration)",
        "to 1h",
        ClientConfig.DEFAULT::withConnectTimeout);
    rows.refused(
        "ClientConfig.withMemberSyncInterval(Duration)",
        "to 24h",
        ClientConfig.DEFAULT::withMemberSyncInterval);
    rows.refused(
        "ClientConfig.withTokenTtl(Duration)", "to 8760h", ClientConfig.DEFAULT::withTokenTtl);
    rows.add(
        "ClientConfig.withPing(Duration, Duration)",
        time -> {
          Rows.assertRefused("to 24h", () -> ClientConfig.DEFAULT.withPing(time, WHILE));
          Rows.assertRefused("to 1h", () -> ClientConfig.DEFAULT.withPing(WHILE, time));
        });
    rows.add(
        "ClientConfig.withBackoff(Duration, Duration)",
        time -> {
          Rows.assertRefused("to 600s", () -> ClientConfig.DEFAULT.withBackoff(time, time));
          Rows.assertRefused("to 600s", () -> ClientConfig.DEFAULT.withBackoff(WHILE, time));
        });
  }

  private void addTimeouts() {
    outlastsOutage(
        "Kv.withTimeout(Duration)",
        (client, time) -> client.kv().withTimeout(time).put("key", "next"));
    outlastsOutage(
        "Txn.withTimeout(Duration)",
        (client, time) -> client.txn().withTimeout(time).then(Op.get("key")).commit());
    outlastsOutage(
        "Auth.withTimeout(Duration)", (client, time) -> client.auth().withTimeout(time).status());
    outlastsOutage(
        "Cluster.withTimeout(Duration)",
        (client, time) -> client.cluster().withTimeout(time).memberList());
    outlastsOutage(
        "Leases.withTimeout(Duration)", (client, time) -> client.leases().withTimeout(time).list());
    outlastsOutage(
        "Maintenance.withTimeout(Duration)",
        (client, time) -> client.maintenance().withTimeout(time).alarms());
    rows.simulated(
        "LockService.withTimeout(Duration)",
        (rig, time) -> {
          LockService locks = rig.client.lockService().withTimeout(time);
          Session holder = rig.newSession();
          rig.await(locks.lock(NAME, holder.leaseId()));
          rig.assertWaits(
              holder::closeAsync, () -> rig.await(locks.lock(NAME, rig.newSession().leaseId())));
        });
    rows.simulated(
        "ElectionService.withTimeout(Duration)",
        (rig, time) -> {
          ElectionService elections = rig.client.electionService().withTimeout(time);
          Session leader = rig.newSession();
          rig.await(elections.campaign(NAME, leader.leaseId(), "a"));
          rig.assertWaits(
              leader::closeAsync,
              () -> rig.await(elections.campaign(NAME, rig.newSession().leaseId(), "b")));
        });
    rows.simulated(
        "CacheOptions.withReadTimeout(Duration)",
        (rig, time) -> {
          CacheOptions options = CacheOptions.DEFAULT.withReadTimeout(time);
          Cache<String> cache =
              rig.await(
                  Cache.open(rig.client, KeyRange.prefix("key"), Codec.UTF8, options).ready());
          var read = cache.get("key2", Freshness.atLeast(cache.revision() + 1));
          rig.assertPending(read);
          rig.await(rig.client.kv().put("key2", "value"));
          assertThat(rig.await(read)).isPresent();
        });
  }

  private void addLeases() {
    grantsNothing("Leases.grant(Duration)", (client, time) -> client.leases().grant(time));
    grantsNothing(
        "Leases.grant(LeaseId, Duration)",
        (client, time) -> client.leases().grant(new LeaseId(7), time));
    grantsNothing(
        "Leases.grantAndKeepAlive(Duration)",
        (client, time) -> client.leases().grantAndKeepAlive(time));
    grantsNothing(
        "Leases.grantAndKeepAlive(Duration, Listener)",
        (client, time) -> client.leases().grantAndKeepAlive(time, state -> {}));
    grantsNothing("Session.open(Client, Duration)", Session::open);
    rows.add(
        "GrantResult(Header, LeaseId, Duration)",
        time -> assertThat(new GrantResult(Header.NONE, LeaseId.NONE, time).ttl()).isEqualTo(time));
    rows.add(
        "KeepAliveResult(Header, LeaseId, Optional)",
        time ->
            assertThat(new KeepAliveResult(Header.NONE, LeaseId.NONE, Optional.of(time)).ttl())
                .contains(time));
    rows.add(
        "TimeToLiveResult(Header, LeaseId, Optional, Duration, List)",
        time -> {
          var result =
              new TimeToLiveResult(Header.NONE, LeaseId.NONE, Optional.of(time), time, List.of());
          assertThat(result.remaining()).contains(time);
          assertThat(result.granted()).isEqualTo(time);
        });
  }

  private void addPauses() {
    backsOff("StmOptions.withBackoff(Duration, Duration)", StmOptions.DEFAULT::withBackoff);
    pausesRead(
        "RevisionGuard.withRetries(int, Duration)", (guard, time) -> guard.withRetries(2, time));
  }

  private void outlastsOutage(
      String method, BiFunction<Client, Duration, CompletableFuture<?>> call) {
    rows.simulated(
        method,
        (rig, time) -> {
          rig.member.kill();
          rig.world.advance(WHILE);
          CompletableFuture<?> answer = call.apply(rig.client, time);
          rig.assertPending(answer);
          rig.member.restart();
          assertThat(rig.await(answer)).isNotNull();
        });
  }

  private void grantsNothing(
      String method, BiFunction<Client, Duration, CompletableFuture<?>> grant) {
    rows.simulated(
        method,
        (rig, time) -> {
          Duration longest = Duration.ofSeconds(9_000_000_000L);
          assertThat(rig.await(grant.apply(rig.client, longest))).isNotNull();
          rig.member.kill(); // The refusal needs no server.
          for (Duration ttl : List.of(time, longest.plusNanos(1))) {
            CompletableFuture<?> refused = grant.apply(rig.client, ttl);
            assertThatThrownBy(() -> rig.await(refused))
                .cause()
                .hasMessageContaining(Rows.TTL_LIMIT)
                .isInstanceOfSatisfying(
                    EtcdException.class,
                    e -> assertThat(e.error()).contains(EtcdError.LEASE_TTL_TOO_LARGE));
          }
        });
  }

  private void backsOff(String method, BiFunction<Duration, Duration, StmOptions> options) {
    rows.simulated(
        method,
        (rig, time) -> {
          assertThat(rig.await(conflictOnce(rig, options.apply(Duration.ofMillis(1), time))))
              .isInstanceOf(StmResult.Committed.class);
          rig.assertPending(conflictOnce(rig, options.apply(time, time)));
        });
  }

  private static CompletableFuture<?> conflictOnce(Rig rig, StmOptions options) {
    AtomicInteger attempts = new AtomicInteger();
    return Stm.of(rig.client)
        .withOptions(options)
        .run(tx ->
            tx.get("key")
                .thenCompose(read -> {
                  tx.put("key", "own");
                  return rig.client
                      .kv()
                      .put(attempts.incrementAndGet() == 1 ? "key" : "other", "rival");
                }));
  }

  private void pausesRead(
      String method, BiFunction<RevisionGuard, Duration, RevisionGuard> option) {
    rows.simulated(
        method,
        (rig, time) -> {
          RevisionGuard guard = option.apply(RevisionGuard.ordered(rig.client), time);
          guard.sawRevision(1000);
          var read = guard.kv().get("key");
          rig.assertPending(read);
          // Without the timers of member and client, decades pass at once.
          rig.client.close();
          rig.member.kill();
          rig.world.advance(Rig.YEARS.multipliedBy(2));
          assertThat(read).isCompletedExceptionally();
        });
  }
}
