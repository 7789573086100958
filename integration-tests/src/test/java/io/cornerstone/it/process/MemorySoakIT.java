package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.HashKVRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three members and a proxy with 128 MiB of heap each, under the largest permitted requests, slow
 * clients and kills. No process dies by itself, each refusal has a limit as its reason, no
 * acknowledged write is lost, and each directory opens again.
 *
 * <p>It has one round by default; {@link UnreadResponsesIT} and {@link LargeRevisionIT} are its
 * short forms. {@code -Dcornerstone.soak.rounds=50 -Dcornerstone.seed=7} runs for longer, with
 * other requests, and also fills the index. {@code -Dcornerstone.soak.jvm} adds flags for the JVMs.
 */
class MemorySoakIT {
  private static final int ROUNDS = Integer.getInteger("cornerstone.soak.rounds", 1);
  private static final long SEED = Long.getLong("cornerstone.seed", 1);
  private static final String MORE_JVM_FLAGS = System.getProperty("cornerstone.soak.jvm", "");
  private static final int WORKERS = ROUNDS == 1 ? 2 : 4;
  private static final int STEPS_PER_ROUND = 9;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final RangeRequest ANY_READ =
      RangeRequest.newBuilder().setKey(SoakWorker.bytes("none")).build();

  private static final String LIMIT = "memory-budget-bytes=";

  private static final Set<Status.Code> INTERRUPTED =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

  private final Random random = new Random(SEED);
  private final Map<String, Integer> outcomes = new ConcurrentHashMap<>();
  private final AtomicReference<Status> lastOutcome = new AtomicReference<>(Status.OK);
  private final Set<String> unexplained = ConcurrentHashMap.newKeySet();
  private final List<SoakRoute> routes = new ArrayList<>();
  private final List<SoakWorker> workers = new ArrayList<>();
  private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);

  @AfterEach
  void stopClients() {
    threads.shutdownNow();
    workers.forEach(SoakWorker::close);
    routes.forEach(SoakRoute::close);
  }

  @Test
  @Tag("long")
  void noPermittedRequestBringsAMemberDown() {
    URI proxyUrl = URI.create("http://127.0.0.1:" + TestPorts.some(1).get(0));
    try (ProcessCluster cluster = ProcessCluster.start(smallHeap(), 3);
        RunningCommand proxy = startProxy(cluster, proxyUrl)) {
      for (URI member : cluster.endpoints()) {
        routes.add(new SoakRoute(member, false));
        routes.add(new SoakRoute(member, true));
        routes.add(new SoakRoute(proxyUrl, false));
      }
      for (int i = 0; i < WORKERS; i++) {
        workers.add(new SoakWorker("w" + i + "-", random.nextLong(), routes, this::count));
      }
      proxy.awaitText("started gRPC proxy", PATIENCE);
      writeOneValueEach(cluster);
      for (int round = 0; round < ROUNDS; round++) {
        runRound(cluster);
        assertHealthy(cluster, proxy);
        if (!alarms(cluster).isEmpty()) {
          outcomes.merge("alarms", 1, Integer::sum);
          makeRoom(cluster);
        }
        System.out.println("soak with seed " + SEED + ": passed round " + (round + 1));
      }
      workers.forEach(SoakWorker::close);
      makeRoom(cluster); // The last round may have filled the index without raising the alarm.
      writeOneValueEach(cluster);
      assertHealthy(cluster, proxy);
      cluster.members().forEach(ServerProcess::kill);
      cluster.members().stream().map(CatchUp::launch).toList().forEach(CatchUp::await);
      assertNothingIsLost(cluster);
      assertHealthy(cluster, proxy);
    } finally {
      System.out.println("soak with seed " + SEED + ": " + new TreeMap<>(outcomes));
    }
  }

  /** The JVM's sizes are those that the launcher chooses. */
  private static ServerBinary smallHeap() {
    String flags = "-Xmx128m -Xmn48m -XX:SurvivorRatio=3 -XX:+ExitOnOutOfMemoryError";
    List<String> command =
        new ArrayList<>(List.of("/usr/bin/env", "_JAVA_OPTIONS=" + flags + " " + MORE_JVM_FLAGS));
    command.addAll(Target.checkoutJar().command());
    return new ServerBinary("small heap", command);
  }

  private static RunningCommand startProxy(ProcessCluster cluster, URI url) {
    String members =
        cluster.endpoints().stream().map(URI::getAuthority).collect(Collectors.joining(","));
    List<String> flags =
        List.of("grpc-proxy", "start", "--endpoints", members, "--listen-addr", url.getAuthority());
    return RunningCommand.start(smallHeap().with(flags), Map.of(), "");
  }

  private void writeOneValueEach(ProcessCluster cluster) {
    for (SoakWorker worker : workers) {
      int before = worker.kept().size();
      Until.holds(
          "an acknowledged write",
          PATIENCE,
          () -> worker.put(routes.get(0)).thenApply(done -> worker.kept().size() > before).join(),
          () -> lastOutcome.get() + "\n" + limitsAndSnapshots(cluster));
    }
  }

  /** A status does not say whether a limit or a snapshot in progress has caused it. */
  private static String limitsAndSnapshots(ProcessCluster cluster) {
    return cluster.members().stream()
        .flatMap(member -> member.output().lines().map(line -> member.name() + ": " + line))
        .filter(Pattern.compile("snapshot|too many requests|NOSPACE|" + LIMIT).asPredicate())
        .collect(Collectors.joining("\n"));
  }

  /** Kills a member in the middle of the first worker's steps, and starts it again. */
  private void runRound(ProcessCluster cluster) {
    CompletableFuture<Void> middle = new CompletableFuture<>();
    List<CompletableFuture<Void>> running = new ArrayList<>();
    for (SoakWorker worker : workers) {
      Runnable steps =
          () -> {
            for (int step = 0; step < STEPS_PER_ROUND; step++) {
              worker.step();
              if (step == STEPS_PER_ROUND / 2) {
                middle.complete(null);
              }
            }
          };
      running.add(CompletableFuture.runAsync(steps, threads));
    }
    CompletableFuture.anyOf(middle, running.get(0)).join();
    ServerProcess victim = cluster.members().get(random.nextInt(3));
    assertAlive(cluster);
    victim.kill();
    CatchUp.launch(victim).await(); // The writes go on meanwhile.
    running.forEach(CompletableFuture::join);
  }

  private void count(Status status) {
    lastOutcome.set(status);
    String text = String.valueOf(status.getDescription());
    String kind =
        status.isOk()
            ? "ok"
            : status.getCode() + " " + text.replaceAll("[\\d.]+|(?s)(?<=.{60}).+", "");
    if (text.contains(LIMIT)) {
      kind = text.replaceAll("(?s).* allows for ([a-zA-Z ]+).*", "limit of $1");
    } else if (text.contains(EtcdError.REQUEST_TOO_MANY_REQUESTS.message())) {
      kind = "too many requests";
    } else if (text.contains(EtcdError.NO_SPACE.message())) {
      kind = "no space";
    } else if (!status.isOk() && !isInterrupted(status)) {
      unexplained.add(status.toString());
    }
    outcomes.merge(kind, 1, Integer::sum);
  }

  /** Whether a kill, an election, or a connection that was closed for its backlog ended a call. */
  private static boolean isInterrupted(Status status) {
    return INTERRUPTED.contains(status.getCode())
        || status.getCause() instanceof IOException
        || String.valueOf(status.getDescription())
            .matches(
                "(?s).*(mid-frame|channel closed|http2 exception|context (deadline|canceled)).*");
  }

  private static void assertAlive(ProcessCluster cluster) {
    for (ServerProcess member : cluster.members()) {
      assertNoShortage(member.name(), member.isAlive(), member.output());
    }
  }

  private void assertHealthy(ProcessCluster cluster, RunningCommand proxy) {
    assertAlive(cluster);
    assertNoShortage("the proxy", proxy.isAlive(), proxy.printed());
    assertThat(unexplained).as("failures that name no limit").isEmpty();
    assertThat(limitsAndSnapshots(cluster)).doesNotContain("needs a new snapshot");
  }

  /** A lack of direct memory does not end the process. */
  private static void assertNoShortage(String name, boolean isAlive, String output) {
    int shortage =
        Math.max(output.indexOf(".OutOfMemoryError"), output.indexOf("DirectMemoryError"));
    int end = shortage < 0 ? output.length() : Math.min(output.length(), shortage + 2000);
    assertThat(isAlive && shortage < 0)
        .as("%s has enough memory:%n%s", name, output.substring(Math.max(0, end - 5000), end))
        .isTrue();
  }

  /** Does what an operator does about NOSPACE. */
  private void makeRoom(ProcessCluster cluster) {
    RangeRequest.Builder filler = SoakWorker.range(SoakWorker.FILLER);
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder()
            .setKey(filler.getKey())
            .setRangeEnd(filler.getRangeEnd())
            .build();
    long revision =
        retry(cluster, channel -> kv(channel).deleteRange(delete)).getHeader().getRevision();
    CompactionRequest compact =
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build();
    retry(cluster, channel -> compact(channel, compact));
    for (AlarmMember alarm : alarms(cluster)) {
      AlarmRequest disarm =
          AlarmRequest.newBuilder()
              .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
              .setMemberID(alarm.getMemberID())
              .setAlarm(alarm.getAlarm())
              .build();
      retry(cluster, channel -> maintenance(channel).alarm(disarm));
    }
  }

  private List<AlarmMember> alarms(ProcessCluster cluster) {
    AlarmRequest list = AlarmRequest.getDefaultInstance();
    return retry(cluster, channel -> maintenance(channel).alarm(list).getAlarmsList());
  }

  private static boolean compact(ManagedChannel channel, CompactionRequest request) {
    try {
      return kv(channel).compact(request).hasHeader();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
        throw e;
      }
      return false; // An earlier attempt has done it.
    }
  }

  private void assertNothingIsLost(ProcessCluster cluster) {
    RangeRequest all = SoakWorker.range("kept/").setKeysOnly(true).build();
    List<String> keys =
        retry(cluster, channel -> kv(channel).range(all)).getKvsList().stream()
            .map(kv -> kv.getKey().toStringUtf8())
            .toList();
    for (SoakWorker worker : workers) {
      assertThat(keys).containsAll(worker.kept()).noneMatch(worker.deleted()::contains);
      for (String key : worker.kept()) {
        RangeRequest get = RangeRequest.newBuilder().setKey(SoakWorker.bytes(key)).build();
        KeyValue found = retry(cluster, channel -> kv(channel).range(get)).getKvs(0);
        assertThat(found.getValue().equals(SoakWorker.value(key))).as(key).isTrue();
      }
    }
    assertEqualHistories(cluster);
  }

  /** The history is too large for the deadline that {@link Agreement} gives a hash. */
  private void assertEqualHistories(ProcessCluster cluster) {
    long revision =
        retry(cluster, channel -> kv(channel).range(ANY_READ)).getHeader().getRevision();
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
    Function<ManagedChannel, Integer> hash =
        channel -> {
          var _ = kv(channel).range(ANY_READ); // Waits until the member has the revision.
          return maintenance(channel).hashKV(request).getHash();
        };
    List<Integer> hashes =
        cluster.endpoints().stream().map(url -> retry(cluster, () -> url, hash)).toList();
    assertThat(hashes).as("hashes of the history").containsOnly(hashes.get(0));
  }

  /** Calls random members until one answers. */
  private <T> T retry(ProcessCluster cluster, Function<ManagedChannel, T> call) {
    return retry(cluster, () -> cluster.endpoints().get(random.nextInt(3)), call);
  }

  private <T> T retry(
      ProcessCluster cluster, Supplier<URI> member, Function<ManagedChannel, T> call) {
    List<T> result = new ArrayList<>();
    Until.holds(
        "an answer",
        PATIENCE,
        () -> {
          assertAlive(cluster);
          ManagedChannel channel = SoakRoute.connect(member.get()).build();
          try {
            return result.add(call.apply(channel));
          } catch (StatusRuntimeException e) {
            count(e.getStatus());
            return false;
          } finally {
            channel.shutdownNow();
          }
        },
        () -> lastOutcome.get() + "\n" + limitsAndSnapshots(cluster));
    return result.get(0);
  }

  private static KVGrpc.KVBlockingStub kv(ManagedChannel channel) {
    return KVGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(ManagedChannel channel) {
    return MaintenanceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
