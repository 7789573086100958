package io.cornerstone.benchmarks.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Measures the live memory of a server per lease, watcher and idle connection. Creates two equal
 * batches of each and reports the growth during the second, which excludes one-time costs.
 */
final class Footprint {
  private static final int LEASES = 30_000;
  private static final int WATCHERS = 10_000;
  private static final int CONNECTIONS = 500;

  private final Subject subject;
  private final boolean isJvm;
  private final List<ManagedChannel> channels = new ArrayList<>();

  private Footprint(Subject subject, boolean isJvm) {
    this.subject = subject;
    this.isJvm = isJvm;
  }

  static Map<String, Double> measure(ServerBinary binary, boolean isJvm) throws IOException {
    // Frequent log compactions keep the length of the in-memory log nearly constant.
    List<String> command = new ArrayList<>(binary.with(List.of("--snapshot-count=1000")));
    if (isJvm) {
      // By default, a full collection leaves some garbage in place, which would count as live.
      command.addAll(0, List.of("env", "CORNERSTONE_JAVA_OPTS=-XX:MarkSweepDeadRatio=0"));
    } else {
      command.add("--enable-pprof");
    }
    ServerBinary inspectable = new ServerBinary(binary.label(), command);
    try (Subject subject = Subject.start(inspectable, 1)) {
      return new Footprint(subject, isJvm).measure();
    }
  }

  private Map<String, Double> measure() throws IOException {
    Map<String, Double> results = new LinkedHashMap<>();
    try {
      results.put("lease without keys", bytesEach(LEASES, this::grant));
      results.put("watcher of its own key", bytesEach(WATCHERS, this::watch));
      results.put("idle gRPC connection", bytesEach(CONNECTIONS, number -> connect()));
    } finally {
      channels.forEach(ManagedChannel::shutdownNow);
    }
    return results;
  }

  private double bytesEach(int count, IntFunction<CompletableFuture<?>> create) throws IOException {
    Load.repeat(count, create);
    long before = liveBytes();
    Load.repeat(count, number -> create.apply(count + number));
    return (double) (liveBytes() - before) / count;
  }

  private CompletableFuture<?> grant(int number) {
    return subject.client(number).leases().grant(Duration.ofHours(1));
  }

  private CompletableFuture<?> watch(int number) {
    return subject.client(number).watch().key(Load.key(number)).listen(event -> {}).created();
  }

  private CompletableFuture<?> connect() {
    String address = subject.firstMember().clientUrl().getAuthority();
    ManagedChannel channel =
        Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
    channels.add(channel);
    RangeRequest get = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
    return CompletableFuture.completedFuture(KVGrpc.newBlockingStub(channel).range(get));
  }

  private long liveBytes() throws IOException {
    if (isJvm) {
      return number(classHistogram(), "Total +\\d+ +");
    }
    heapProfile(); // Go frees pooled buffers in the second collection.
    String profile = heapProfile();
    return number(profile, "# HeapAlloc = ") + number(profile, "# Stack = ");
  }

  /** Returns the histogram of live objects; jcmd runs a full collection first. */
  private String classHistogram() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(subject.firstMember().pid());
    return text(
        new ProcessBuilder(jcmd, pid, "GC.class_histogram")
            .redirectErrorStream(true)
            .start()
            .getInputStream());
  }

  private String heapProfile() throws IOException {
    String path = "/debug/pprof/heap?gc=1&debug=1";
    return text(subject.firstMember().clientUrl().resolve(path).toURL().openStream());
  }

  private static String text(InputStream stream) throws IOException {
    try (stream) {
      return new String(stream.readAllBytes(), UTF_8);
    }
  }

  private static long number(String text, String label) throws IOException {
    return Pattern.compile(label + "(\\d+)")
        .matcher(text)
        .results()
        .map(found -> Long.parseLong(found.group(1)))
        .findFirst()
        .orElseThrow(() -> new IOException("the server did not report its memory: " + text));
  }
}
