package io.cornerstone.spring.shedlock;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.AdapterCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class LockProviderIT {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration SHORT = Duration.ofMillis(150);

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final LockProvider one = new CornerstoneLockProvider(cluster.client(), "shedlock/");
  private final LockProvider other = new CornerstoneLockProvider(cluster.client(), "shedlock/");

  private static LockConfiguration job(Duration atMost, Duration atLeast) {
    return new LockConfiguration(Instant.now(), "job", atMost, atLeast);
  }

  private static LockConfiguration job() {
    return job(HOUR, Duration.ZERO);
  }

  private Duration leaseTime() {
    return cluster
        .client()
        .leases()
        .timeToLive(cluster.under("shedlock/job").get(0).lease())
        .join()
        .granted();
  }

  @Test
  void excludesAllCallersUntilItIsUnlocked() {
    SimpleLock lock = one.lock(job()).orElseThrow();

    assertThat(other.lock(job())).isEmpty();
    assertThat(one.lock(job())).isEmpty();
    assertThat(other.lock(new LockConfiguration(Instant.now(), "job/2", HOUR, HOUR))).isPresent();
    lock.unlock();
    assertThat(other.lock(job())).isPresent();
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void admitsOneOfManyAtOnce() {
    List<CompletableFuture<Optional<SimpleLock>>> tries =
        IntStream.range(0, 8)
            .mapToObj(i ->
                CompletableFuture.supplyAsync(
                    () -> (i % 2 == 0 ? one : other).lock(job()), task -> new Thread(task).start()))
            .toList();

    assertThat(tries.stream().flatMap(attempt -> attempt.join().stream())).hasSize(1);
  }

  @Test
  void endsAfterLockAtMostForAndALateUnlockSparesTheSuccessor() {
    long start = System.nanoTime();
    SimpleLock late = one.lock(job(SHORT, Duration.ZERO)).orElseThrow();

    eventually(() -> other.lock(job()).isPresent());

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
    late.unlock();
    assertThat(one.lock(job())).isEmpty();
  }

  @Test
  void measuresALockOnItsOwnClock() {
    AtomicLong nanos = new AtomicLong();
    LockProvider late = new CornerstoneLockProvider(cluster.client(), "shedlock/", nanos::get);
    assertThat(one.lock(job())).isPresent();
    assertThat(late.lock(job())).isEmpty();

    nanos.set(HOUR.toNanos() - 1);
    assertThat(late.lock(job())).isEmpty();
    nanos.incrementAndGet();
    assertThat(late.lock(job())).isPresent();
  }

  @Test
  void endsTheLockOfADeadProcessWithoutWaitingForItsLease() {
    LeaseId lease = cluster.client().leases().grant(HOUR).join().id();
    cluster
        .client()
        .kv()
        .put("shedlock/job", "150ms dead", PutOptions.DEFAULT.withLease(lease))
        .join();
    long start = System.nanoTime();

    eventually(() -> one.lock(job()).isPresent());

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
  }

  @Test
  void staysForLockAtLeastFor() {
    long start = System.nanoTime();
    one.lock(job(HOUR, SHORT)).orElseThrow().unlock();

    eventually(() -> other.lock(job()).isPresent());

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SHORT);
  }

  @Test
  void leavesTheTimesToTheClusterInCaseTheProcessDies() {
    SimpleLock lock = one.lock(job(HOUR.plusMillis(1), Duration.ofMinutes(5))).orElseThrow();
    assertThat(leaseTime()).isEqualTo(HOUR.plusSeconds(1));

    lock.unlock();

    assertThat(leaseTime()).isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
    assertThat(other.lock(job())).isEmpty();
  }

  @Test
  void ignoresWallClocks() {
    Instant past = Instant.now().minus(Duration.ofDays(1));
    one.lock(new LockConfiguration(past, "job", HOUR, HOUR)).orElseThrow().unlock();

    assertThat(other.lock(new LockConfiguration(past.plus(Duration.ofDays(2)), "job", HOUR, HOUR)))
        .isEmpty();
  }

  @Test
  void extendsALockAndInvalidatesTheOldObject() {
    SimpleLock first = one.lock(job(Duration.ofMinutes(1), Duration.ZERO)).orElseThrow();

    SimpleLock second = first.extend(HOUR, Duration.ZERO).orElseThrow();

    assertThat(leaseTime()).isEqualTo(HOUR);
    assertThat(other.lock(job())).isEmpty();
    assertThatThrownBy(first::unlock).isInstanceOf(IllegalStateException.class);
    second.extend(HOUR, Duration.ofMinutes(5)).orElseThrow().unlock();
    assertThat(leaseTime()).isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
  }

  @Test
  void doesNotExtendALockThatHasEnded() {
    SimpleLock expired = one.lock(job(Duration.ofMillis(1), Duration.ZERO)).orElseThrow();
    eventually(() -> cluster.under("shedlock/").isEmpty());
    assertThat(expired.extend(HOUR, Duration.ZERO)).isEmpty();

    SimpleLock replaced = one.lock(job()).orElseThrow();
    cluster.expire("shedlock/");
    assertThat(other.lock(job())).isPresent();
    assertThat(replaced.extend(HOUR, Duration.ZERO)).isEmpty();
    assertThat(one.lock(job())).isEmpty();
  }

  @Test
  void aKeyOfAnOperatorBlocksTheJob() {
    cluster.put("shedlock/job", "1ms paused by hand");

    assertThat(one.lock(job())).isEmpty();
    assertThat(one.lock(job())).isEmpty();
  }

  @Test
  void aRunningJobLeavesTheKeyOfAnOperatorAlone() {
    List<Consumer<SimpleLock>> ends =
        List.of(SimpleLock::unlock, lock -> assertThat(lock.extend(HOUR, HOUR)).isEmpty());
    for (Duration atLeast : List.of(Duration.ZERO, HOUR)) {
      for (Consumer<SimpleLock> end : ends) {
        SimpleLock running = one.lock(job(HOUR, atLeast)).orElseThrow();
        cluster.put("shedlock/job", "paused");

        end.accept(running);

        assertThat(cluster.under("shedlock/"))
            .extracting(kv -> kv.value().utf8())
            .containsExactly("paused");
        cluster.client().kv().delete("shedlock/job").join();
      }
    }
  }

  @Test
  void keepsItsLockAfterAnExtensionWithAnUnknownOutcome() {
    AtomicInteger losses = new AtomicInteger();
    LockProvider provider =
        new CornerstoneLockProvider(losing(Client.class, cluster.client(), losses), "shedlock/");
    List<UnaryOperator<SimpleLock>> sequels =
        List.of(lock -> lock, lock -> lock.extend(HOUR, Duration.ZERO).orElseThrow());
    for (UnaryOperator<SimpleLock> sequel : sequels) {
      SimpleLock lock = provider.lock(job()).orElseThrow();
      losses.set(2);
      assertThatThrownBy(() -> lock.extend(HOUR, Duration.ZERO)).isInstanceOf(LockException.class);
      SimpleLock last = sequel.apply(lock);
      assertThat(other.lock(job())).isEmpty();

      last.unlock();

      assertThat(cluster.under("shedlock/")).isEmpty();
    }
  }

  @Test
  void failsInAnOutageAndUnlocksAfterIt() {
    Client client =
        cluster.closing(Client.connect(cluster.config().withCallTimeout(Duration.ofMillis(400))));
    LockProvider cutOff = new CornerstoneLockProvider(client, "shedlock/");
    List<SimpleLock> held = new ArrayList<>();
    eventually(() -> tryToLock(cutOff, held));
    cluster.beginOutage();

    assertThatThrownBy(() -> cutOff.lock(job()))
        .isInstanceOf(LockException.class)
        .hasCauseInstanceOf(EtcdException.class);
    held.get(0).unlock();

    assertThat(other.lock(job())).isEmpty();
    cluster.endOutage();
    eventually(() -> other.lock(job()).isPresent());
  }

  /** A busy machine can miss the short timeout before the outage. */
  private boolean tryToLock(LockProvider provider, List<SimpleLock> held) {
    cluster.client().kv().delete("shedlock/job").join();
    try {
      provider.lock(job()).ifPresent(held::add);
      return !held.isEmpty();
    } catch (LockException e) {
      return false;
    }
  }

  @Test
  void learnsTheOutcomeOfAWriteWhoseReplyWasLost() {
    assertThat(losingReplies(1).lock(job())).isPresent();
    assertThat(other.lock(job())).isEmpty();
  }

  @Test
  void leavesNoLockBehindThatItCouldNotConfirm() {
    assertThatThrownBy(() -> losingReplies(2).lock(job())).isInstanceOf(LockException.class);

    eventually(() -> other.lock(job()).isPresent());
  }

  /** A provider whose first transactions are applied, and then fail with an unknown outcome. */
  private LockProvider losingReplies(int count) {
    Client client = losing(Client.class, cluster.client(), new AtomicInteger(count));
    return new CornerstoneLockProvider(client, "shedlock/");
  }

  private static <T> T losing(Class<T> type, T real, AtomicInteger left) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          Object result = method.invoke(real, arguments);
          if (method.getName().equals("commit") && left.getAndDecrement() > 0) {
            ((CompletableFuture<?>) result).join();
            return CompletableFuture.failedFuture(
                new IndeterminateException(StatusCode.UNAVAILABLE, null, "lost"));
          }
          return result instanceof Txn txn ? losing(Txn.class, txn, left) : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void schedulerLockRunsAJobOnOneInstance() {
    AtomicInteger runs = new AtomicInteger();
    ApplicationContextRunner instance =
        runner().withUserConfiguration(Scheduling.class).withBean(Job.class);

    instance.run(first -> first.getBean(Job.class).run(runs));
    instance.run(second -> second.getBean(Job.class).run(runs));

    assertThat(runs).hasValue(1);
  }

  @Test
  void backsOff() {
    runner()
        .withBean(LockProvider.class, () -> one)
        .run(context -> assertThat(context).getBean(LockProvider.class).isSameAs(one));
    runner()
        .withPropertyValues("cornerstone.shedlock.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(LockProvider.class));
    runner()
        .withClassLoader(new FilteredClassLoader("net.javacrumbs"))
        .run(context ->
            assertThat(context)
                .hasSingleBean(Coordinator.class)
                .doesNotHaveBean(LockProvider.class));
  }

  private ApplicationContextRunner runner() {
    return cluster.runner(CornerstoneShedLockAutoConfiguration.class);
  }

  @EnableSchedulerLock(defaultLockAtMostFor = "1h")
  static class Scheduling {}

  static class Job {
    @SchedulerLock(name = "job", lockAtLeastFor = "10m")
    public void run(AtomicInteger runs) {
      LockAssert.assertLocked();
      LockExtender.extendActiveLock(HOUR, Duration.ofMinutes(10));
      runs.incrementAndGet();
    }
  }
}
