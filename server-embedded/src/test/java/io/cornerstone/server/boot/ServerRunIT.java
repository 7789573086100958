package io.cornerstone.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.http.HttpExtension;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.internal.ThreadExecutorMap;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRunIT {
  private final Set<Object> openFiles = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Thread failingThread;

  @Test
  void aFailureOfTheLastSyncLeavesNoPortOrFileOpen(@TempDir Path dataDir) {
    URI clients = URI.create("http://127.0.0.1:" + FreePorts.one());
    URI peers = URI.create("http://127.0.0.1:" + FreePorts.one());
    ServerRun run =
        ServerRun.start(
            ServerConfig.singleMember(dataDir)
                .withListeners(
                    ListenerConfig.DEFAULT
                        .withClientUrls(List.of(clients))
                        .withPeerUrls(List.of(peers))),
            new ServerSeams() {
              @Override
              public Disk disk() {
                return observed(Disk.class, new FileDisk());
              }
            });
    Waits.get(run.ready(), Duration.ofMinutes(1));
    failingThread = Thread.currentThread();

    assertThatThrownBy(run::close).hasStackTraceContaining("the disk is gone");

    for (URI url : List.of(clients, peers)) {
      assertThatThrownBy(() -> new Socket(url.getHost(), url.getPort()).close())
          .isInstanceOf(ConnectException.class);
    }
    assertThat(openFiles).isEmpty();
  }

  @Test
  void killDoesNotDeadlockWithThePendingStopOfAFailedServer() {
    CompletableFuture<Scheduler> created = new CompletableFuture<>();
    ServerRun run =
        ServerRun.start(
            ServerConfig.DEFAULT,
            new ServerSeams() {
              @Override
              public Scheduler scheduler(Scheduler threads) {
                created.complete(threads);
                return created.join();
              }
            });
    Waits.get(run.ready(), Duration.ofMinutes(1));
    SerialExecutor failing = created.join().serial("failing");
    failing.execute(() -> {
      throw new IllegalStateException("on purpose");
    });
    Waits.until("the failure", () -> run.leaderId() == 0);

    run.kill();

    assertThat(run.stopped()).isDone();
  }

  @Test
  void aKillThatLacksHeapStillReportsTheStop() {
    ServerRun run =
        ServerRun.start(
            ServerConfig.DEFAULT,
            new ServerSeams() {
              @Override
              public Scheduler scheduler(Scheduler threads) {
                return new Scheduler() {
                  @Override
                  public SerialExecutor serial(String name) {
                    return threads.serial(name);
                  }

                  @Override
                  public void close() {
                    threads.close();
                    throw new OutOfMemoryError("on purpose");
                  }
                };
              }
            });
    Waits.get(run.ready(), Duration.ofMinutes(1));

    assertThatThrownBy(run::kill).hasMessage("on purpose");

    assertThat(run.stopped()).isDone();
  }

  @Test
  void aKillThatLacksHeapForItsPortsStillEndsItsThreadsAndDeletesItsData() {
    InvocationHandler lacksHeap =
        (proxy, method, arguments) -> {
          if (method.getName().equals("leave")) {
            throw new OutOfMemoryError("on purpose");
          }
          return "/extension";
        };
    ServerRun run =
        ServerRun.start(
            ServerConfig.DEFAULT,
            new ServerSeams() {
              @Override
              public Optional<HttpExtension> httpExtension(HttpExtension.Host host) {
                return Optional.of(proxy(HttpExtension.class, lacksHeap));
              }
            });
    Waits.get(run.ready(), Duration.ofMinutes(1));

    assertThatThrownBy(run::kill).hasMessage("on purpose");

    assertThatThrownBy(() -> run.loops().onEachThread(() -> () -> {}))
        .isInstanceOf(RejectedExecutionException.class);
    assertThat(run.dataDir()).doesNotExist();
  }

  @Test
  void aServerThatLosesANetworkThreadReportsItsStop() {
    ServerRun run = ServerRun.start(ServerConfig.DEFAULT, new ServerSeams() {});
    Waits.get(run.ready(), Duration.ofMinutes(1));
    CompletableFuture<EventExecutor> loop = new CompletableFuture<>();
    run.loops().onEachThread(() -> () -> loop.complete(ThreadExecutorMap.currentExecutor()));

    var _ = loop.join().shutdownGracefully(0, 0, TimeUnit.SECONDS);

    assertThat(run.stopped())
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .withMessageContaining("a network thread has ended");
    assertThat(run.leaderId()).isZero();
  }

  /** Tracks open files. Syncs and closes report a failure to the failing thread. */
  private <T> T observed(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          final Object result;
          try {
            result = method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
          if (method.getName().equals("close")) {
            openFiles.remove(target);
          }
          if (Thread.currentThread() == failingThread && method.getName().matches("sync|close")) {
            throw new IOException("the disk is gone");
          }
          if (result instanceof DiskFile file) {
            openFiles.add(file);
            return observed(DiskFile.class, file);
          }
          return result;
        };
    return proxy(type, handler);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
