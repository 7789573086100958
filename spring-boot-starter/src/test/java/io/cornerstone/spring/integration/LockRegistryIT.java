package io.cornerstone.spring.integration;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.AdapterCluster;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

class LockRegistryIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final ClusterLockRegistry one = registry();
  private final ClusterLockRegistry other = registry();

  private ClusterLockRegistry registry() {
    return new ClusterLockRegistry(
        cluster.closing(Coordinator.connect(cluster.config())), "locks/");
  }

  private static boolean isFree(Lock lock) {
    boolean isAcquired = lock.tryLock();
    if (isAcquired) {
      lock.unlock();
    }
    return isAcquired;
  }

  @Test
  void aLockIsReentrantAndExcludesThreadsAndProcesses() throws Exception {
    Lock lock = one.obtain("order");
    assertThat(one.obtain("order"))
        .isSameAs(lock)
        .isEqualTo(lock)
        .isNotEqualTo(one.obtain("other"));
    lock.lock();
    lock.lockInterruptibly();
    lock.unlock();

    assertThat(other.obtain("order").tryLock(20, TimeUnit.MILLISECONDS)).isFalse();
    assertThat(CompletableFuture.supplyAsync(lock::tryLock).join()).isFalse();
    assertThatThrownBy(CompletableFuture.runAsync(lock::unlock)::join)
        .hasCauseInstanceOf(IllegalMonitorStateException.class);
    assertThat(isFree(other.obtain("order/1"))).isTrue();
    one.expireUnusedOlderThan(0);
    one.obtain("order").unlock();
    eventually(() -> isFree(other.obtain("order"))); // A wait that timed out leaves a bit later.
  }

  @Test
  void executeLockedWaitsAndReleases() throws Exception {
    String result =
        one.executeLocked(
            17,
            () -> {
              assertThatThrownBy(
                      () -> other.executeLocked("17", Duration.ofMillis(20), () -> "second"))
                  .isInstanceOf(TimeoutException.class);
              return "first";
            });

    assertThat(result).isEqualTo("first");
    eventually(
        () -> cluster.under("locks/").isEmpty()); // A wait that timed out leaves a bit later.
  }

  @Test
  void refusesAKeyWhoseTextMayDifferBetweenProcesses() {
    assertThatThrownBy(() -> one.obtain(new Object())).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void unlockReportsALostSessionAndTheLockWorksAgain() {
    Lock lock = one.obtain("order");
    lock.lock();

    cluster.expire("locks/order/");

    assertThat(isFree(other.obtain("order"))).isTrue();
    assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    eventually(() -> isFree(lock));
  }

  @Test
  void aLeaderInitiatorOnTheRegistryNoticesALossAndCampaignsAgain() {
    List<String> log = new CopyOnWriteArrayList<>();
    Candidate candidate =
        new DefaultCandidate("id", "role") {
          @Override
          public void onGranted(Context context) {
            log.add("granted");
          }

          @Override
          public void onRevoked(Context context) {
            log.add("revoked");
          }
        };
    LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(one, candidate);
    initiator.setHeartBeatMillis(250);
    initiator.setBusyWaitMillis(1);
    AutoCloseable _ = cluster.closing(initiator::destroy);
    initiator.start();
    eventually(() -> !log.isEmpty());

    cluster.expire("locks/role/");

    eventually(() -> log.size() >= 3);
    assertThat(log).startsWith("granted", "revoked", "granted");
  }

  @Test
  void tryLockFailsInAnOutage() throws Exception {
    cluster.beginOutage();
    assertThat(one.obtain("order").tryLock(50, TimeUnit.MILLISECONDS)).isFalse();

    cluster.endOutage();
    eventually(() -> isFree(one.obtain("order")));
  }

  @Test
  void aTimeToLiveEndsTheLock() throws Exception {
    RegistryLock.Owners owners = new RegistryLock.Owners();
    Coordinator coordinator = cluster.closing(Coordinator.of(cluster.client()));
    RegistryLock lock = new RegistryLock("locks/order", coordinator.lock("locks/order"), owners);
    assertThat(lock.tryLock(Duration.ofSeconds(30), Duration.ofHours(1))).isTrue();
    assertThat(isFree(other.obtain("order"))).isFalse();
    lock.unlock();
    assertThat(owners.byName).isEmpty();

    lock.lock(Duration.ofNanos(1));

    eventually(() -> isFree(other.obtain("order")));
    assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void renewsOnlyALockThatTheThreadStillHolds() {
    assertThatThrownBy(() -> one.renewLock("order"))
        .isInstanceOf(IllegalMonitorStateException.class);
    one.obtain("order").lock();
    one.renewLock("order");
    one.renewLock("order", Duration.ofHours(1));
    one.renewLock("order");
    assertThat(isFree(other.obtain("order"))).isFalse();
    assertThatThrownBy(CompletableFuture.runAsync(() -> one.renewLock("order"))::join)
        .hasCauseInstanceOf(IllegalMonitorStateException.class);

    one.renewLock("order", Duration.ofNanos(1));

    eventually(() -> isFree(other.obtain("order")));
    assertThatThrownBy(() -> one.renewLock("order")).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(one.obtain("order")::lock)
        .isInstanceOf(ConcurrentModificationException.class);
    assertThatThrownBy(one.obtain("order")::unlock)
        .isInstanceOf(ConcurrentModificationException.class);
    eventually(() -> isFree(one.obtain("order")));
  }

  @Test
  void noTimeToLiveEndsUnderARenewalScheduler() {
    one.setRenewalTaskScheduler(new ThreadPoolTaskScheduler());
    one.obtain("order").lock();

    one.renewLock("order", Duration.ofNanos(1));

    assertThat(isFree(other.obtain("order"))).isFalse();
    one.obtain("order").unlock();
  }

  @Test
  void isARegistryOfDistributedLocks() {
    runner()
        .withBean(Injected.class)
        .run(context -> {
          Injected injected = context.getBean(Injected.class);
          assertThat(injected.any()).isSameAs(injected.registry());
          DistributedLock lock = injected.registry().obtain("order");
          lock.lock(Duration.ofHours(1));
          injected.registry().renewLock("order", Duration.ofHours(1));
          assertThat(other.obtain("order").tryLock(Duration.ZERO, Duration.ofHours(1))).isFalse();
          lock.unlock();
        });
  }

  @Test
  void backsOff() {
    runner()
        .withBean(DefaultLockRegistry.class)
        .run(context ->
            assertThat(context)
                .getBean(LockRegistry.class)
                .isInstanceOf(DefaultLockRegistry.class));
    for (ApplicationContextRunner off :
        List.of(
            runner().withPropertyValues("cornerstone.integration.enabled=false"),
            runner().withPropertyValues("cornerstone.integration.locks.enabled=false"),
            runner().withClassLoader(new FilteredClassLoader("org.springframework.integration")))) {
      off.run(context ->
          assertThat(context).hasSingleBean(Coordinator.class).doesNotHaveBean(LockRegistry.class));
    }
  }

  private ApplicationContextRunner runner() {
    return cluster
        .runner(CornerstoneIntegrationAutoConfiguration.class)
        .withPropertyValues("cornerstone.integration.leader.enabled=false");
  }

  record Injected(RenewableLockRegistry<DistributedLock> registry, LockRegistry<?> any) {}
}
