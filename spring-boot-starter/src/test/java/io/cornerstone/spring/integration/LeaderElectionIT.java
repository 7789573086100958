package io.cornerstone.spring.integration;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DefaultLockRegistry;

class LeaderElectionIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final List<Context> contexts = new CopyOnWriteArrayList<>();

  private ApplicationContextRunner instance(String name) {
    return cluster
        .runner(CornerstoneIntegrationAutoConfiguration.class)
        .withPropertyValues("spring.application.name=shop")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof AbstractLeaderEvent leader) {
                contexts.add(leader.getContext());
                log.add(
                    name
                        + (event instanceof OnGrantedEvent ? " gets " : " loses ")
                        + leader.getRole());
              }
            }));
  }

  private void awaitLog(String... events) {
    eventually(() -> log.size() >= events.length);
    assertThat(log).startsWith(events);
  }

  @Test
  void theRevocationComesBeforeTheGrantOfTheSuccessor() {
    instance("a")
        .run(first -> {
          awaitLog("a gets leader");
          assertThat(contexts.get(0).isLeader()).isTrue();
          instance("b")
              .run(second -> {
                eventually(() -> cluster.under("leaders/shop/leader/").size() == 2);
                contexts.get(0).yield();
                assertThat(contexts.get(0).isLeader()).isFalse();
                awaitLog("a gets leader", "a loses leader", "b gets leader");
                first.close();
              });
          assertThat(log).endsWith("b loses leader").hasSize(4);
        });
  }

  @Test
  void endpointsOfARoleRunOnlyWhileItLeadsAlsoAcrossALostSession() {
    SmartLifecycle endpoint = new Endpoint();
    instance("a")
        .withPropertyValues("cornerstone.integration.leader.roles=poller")
        .withBean(
            SmartLifecycleRoleController.class,
            () -> new SmartLifecycleRoleController(List.of("poller"), List.of(endpoint)))
        .run(context -> {
          eventually(endpoint::isRunning);
          cluster.expire("leaders/shop/poller/");
          eventually(() -> log.size() == 6);
        });

    assertThat(log)
        .filteredOn(line -> !line.startsWith("a "))
        .containsExactly("start", "stop", "start", "stop");
  }

  @Test
  void aLeaderThatIsCutOffIsRevoked() {
    instance("a")
        .withPropertyValues("cornerstone.session-ttl=2s")
        .run(context -> {
          awaitLog("a gets leader");
          cluster.beginOutage();
          awaitLog("a gets leader", "a loses leader");
          cluster.endOutage();
        });
  }

  @Test
  void theRevocationNeedsNoCarrierOfVirtualThreads() {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    instance("a")
        .withPropertyValues("spring.threads.virtual.enabled=true")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof AbstractLeaderEvent) {
                threads.add(Thread.currentThread());
              }
            }))
        .run(context -> awaitLog("a gets leader"));

    assertThat(threads).hasSize(2).noneMatch(Thread::isVirtual);
  }

  @Test
  void aCandidateThatBlocksIsInterruptedAndAThrowingOneIsStillRevoked() {
    Candidate blocking =
        new AbstractCandidate("id", "blocker") {
          @Override
          public void onGranted(Context context) throws InterruptedException {
            log.add("granted");
            new CountDownLatch(1).await();
          }

          @Override
          public void onRevoked(Context context) {
            throw new AssertionError("expected by the test");
          }
        };
    instance("a")
        .withBean(Candidate.class, () -> blocking)
        .run(context -> {
          awaitLog("granted");
          context.stop();
          context.start();
          awaitLog("granted", "a loses blocker", "granted");
        });
  }

  @Test
  void aLeaderWaitsWithoutATimer() {
    AtomicReference<Thread> leader = new AtomicReference<>();
    instance("a")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof OnGrantedEvent) {
                leader.set(Thread.currentThread());
              }
            }))
        .run(_ -> {
          eventually(() ->
              leader.get() instanceof Thread thread && thread.getState() == Thread.State.WAITING);
          contexts.getFirst().yield();
          awaitLog("a gets leader", "a loses leader");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"yield", "expiry", "stop"})
  void theLeadershipEndsAlthoughAListenerConsumesTheInterrupt(String end) {
    instance("a")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof OnGrantedEvent && log.size() == 1) {
                try {
                  new CountDownLatch(1).await();
                } catch (InterruptedException _) {
                  log.add("consumed");
                }
              }
            }))
        .run(context -> {
          awaitLog("a gets leader");
          switch (end) {
            case "yield" -> contexts.getFirst().yield();
            case "expiry" -> cluster.expire("leaders/shop/leader/");
            default -> context.stop();
          }
          awaitLog("a gets leader", "consumed", "a loses leader");
        });
  }

  @Test
  void theRevocationsOfAStopOverlapAndAreNotInterrupted() {
    CountDownLatch begun = new CountDownLatch(2);
    List<String> ends = new CopyOnWriteArrayList<>();
    List<Thread> leaders = new CopyOnWriteArrayList<>();
    instance("a")
        .withPropertyValues(
            "cornerstone.integration.leader.roles=one,two", "cornerstone.close-timeout=30s")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof OnGrantedEvent) {
                leaders.add(Thread.currentThread());
              } else if (event instanceof OnRevokedEvent) {
                begun.countDown();
                try {
                  ends.add(begun.await(10, TimeUnit.SECONDS) ? "together" : "alone");
                } catch (InterruptedException _) {
                  ends.add("interrupted");
                }
              }
            }))
        .run(context -> {
          eventually(() ->
              leaders.stream().filter(each -> each.getState() == Thread.State.WAITING).count()
                  == 2);
          context.stop();
          assertThat(ends).containsExactly("together", "together");
          assertThat(cluster.under("leaders/shop/")).isEmpty();
        });
  }

  @Test
  void aListenerThatStopsTheInitiatorDoesNotWaitForItself() {
    AtomicReference<LeaderInitiator> initiator = new AtomicReference<>();
    instance("a")
        .withPropertyValues("cornerstone.close-timeout=1m")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof OnRevokedEvent && initiator.get() != null) {
                initiator.get().stop();
                log.add("stopped");
              }
            }))
        .run(context -> {
          awaitLog("a gets leader");
          initiator.set(context.getBean(LeaderInitiator.class));
          contexts.getFirst().yield();
          awaitLog("a gets leader", "a loses leader", "stopped");
        });
  }

  @Test
  void aListenerThatStopsTheInitiatorAtTheGrantEndsTheLeadership() {
    instance("a")
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof OnGrantedEvent
                  && event.getSource() instanceof LeaderInitiator initiator) {
                initiator.stop();
              }
            }))
        .run(_ -> awaitLog("a gets leader", "a loses leader"));
  }

  @Test
  void backsOffForAnotherInitiator() {
    instance("a")
        .withBean(
            LockRegistryLeaderInitiator.class,
            () -> new LockRegistryLeaderInitiator(new DefaultLockRegistry()))
        .run(context -> assertThat(context).doesNotHaveBean(LeaderInitiator.class));
  }

  private final class Endpoint extends AbstractEndpoint {
    @Override
    public String getComponentType() {
      return "test";
    }

    @Override
    protected void doStart() {
      log.add("start");
    }

    @Override
    protected void doStop() {
      log.add("stop");
    }
  }
}
