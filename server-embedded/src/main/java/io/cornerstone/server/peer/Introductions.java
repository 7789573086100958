package io.cornerstone.server.peer;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.net.ProxiedHosts;
import io.cornerstone.server.peer.wire.IntroduceCall;
import io.cornerstone.server.peer.wire.Introduction;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.version.Program;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * What the peers of a member that has not started yet say about their cluster.
 *
 * @param byUrl the usable answers, in the order of the URLs
 * @param failures one line for each URL without a usable answer
 */
public record Introductions(Map<URI, ClusterIntroduction> byUrl, List<String> failures) {
  private static final Duration STEP = Duration.ofMillis(20);

  /** Ends the calls even if the network thread hangs or has died. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(30);

  public List<ClusterIntroduction> answers() {
    return List.copyOf(byUrl.values());
  }

  /**
   * Asks all URLs in parallel. Blocks until all have answered or failed, or the time is over.
   *
   * @param loop a single thread
   */
  public static Introductions ask(EventLoops loop, List<URI> urls, Program program, Duration time) {
    final List<ManagedChannel> channels = new ArrayList<>();
    try {
      final List<CompletableFuture<Introduction>> calls = new ArrayList<>();
      for (URI url : urls) {
        final ManagedChannel channel = loop.channel(url, WAIT_MAX).build();
        channels.add(channel);
        calls.add(call(channel, program));
      }
      final CompletableFuture<Boolean> over =
          CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
              .handle((done, failure) -> true);
      countDown(loop, time, over);
      Waiting.awaitUninterruptibly(over, WAIT_MAX.toNanos());
      over.complete(false); // Ends the countdown.

      return collect(urls, calls);
    } finally {
      channels.forEach(ManagedChannel::shutdownNow);
    }
  }

  private static CompletableFuture<Introduction> call(ManagedChannel channel, Program program) {
    final CompletableFuture<Introduction> result = new CompletableFuture<>();
    final Metadata headers = VersionHeaders.of(program.version(), Program.FIRST);
    PeerGrpc.newStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .introduce(
            IntroduceCall.getDefaultInstance(),
            new GrpcPeerNetwork.Answer<Introduction, Introduction>(result, wire -> wire));
    return result;
  }

  /**
   * Counts the time in steps on the network thread. These are the first calls of the process, and
   * the time in which that thread loads classes must not count as the silence of a peer.
   */
  private static void countDown(EventLoops loop, Duration left, CompletableFuture<Boolean> over) {
    if (left.compareTo(STEP) < 0) {
      over.complete(false);
    } else if (!over.isDone()) {
      loop.schedule(STEP, () -> countDown(loop, left.minus(STEP), over));
    }
  }

  private static Introductions collect(
      List<URI> urls, List<CompletableFuture<Introduction>> calls) {
    final Map<URI, ClusterIntroduction> answers = new LinkedHashMap<>();
    final List<String> failures = new ArrayList<>();
    for (int i = 0; i < urls.size(); i++) {
      calls.get(i).completeExceptionally(Status.DEADLINE_EXCEEDED.asRuntimeException());
      try {
        answers.put(urls.get(i), ClusterIntroduction.decode(Waiting.join(calls.get(i))));
      } catch (IOException e) {
        failures.add(urls.get(i) + ": " + e.getMessage());
      } catch (CompletionException e) {
        final Status status = Status.fromThrowable(e);
        failures.add(
            status.getCode() == Status.Code.FAILED_PRECONDITION
                ? urls.get(i) + " refused: " + status.getDescription()
                : urls.get(i)
                    + " did not answer: "
                    + status.getCode()
                    + ProxiedHosts.hint(urls.get(i).toString()));
      }
    }
    return new Introductions(Collections.unmodifiableMap(answers), List.copyOf(failures));
  }
}
