package io.cornerstone.server.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.net.ProxiedHosts;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The gRPC channel to one peer. Switches between the peer's URLs until one answers. Thread-safe.
 */
final class PeerChannel {
  private static final int NUDGES_PER_URL = 5;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  static final long KEEP_ALIVE_SECONDS = 10;
  private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

  /**
   * Dependencies shared by all channels.
   *
   * @param random accessed on the timer's thread only
   * @param heartbeat heartbeat interval, which scales the pauses between connection attempts
   */
  record Surroundings(
      EventLoops loops,
      SerialExecutor timer,
      RandomGenerator random,
      Duration heartbeat,
      PeerMeter meter) {}

  private final Surroundings surroundings;
  private final List<URI> urls;
  private final Supplier<Metadata> headers;
  private final FrameOffers offers = new FrameOffers();
  private final ConnectDeadline deadline = new ConnectDeadline(CONNECT_TIMEOUT);
  private final Object lock = new Object();

  @GuardedBy("lock")
  private int urlIndex;

  @GuardedBy("lock")
  private int nudges;

  @GuardedBy("lock")
  private ManagedChannel channel;

  PeerChannel(Surroundings surroundings, List<URI> urls, Supplier<Metadata> headers) {
    this.surroundings = surroundings;
    this.urls = urls;
    this.headers = headers;
    this.channel = open(urls.get(0));
  }

  /**
   * Returns the current channel, with the headers that identify sender and receiver on every call.
   */
  Channel current() {
    synchronized (lock) {
      return ClientInterceptors.intercept(
          channel, MetadataUtils.newAttachHeadersInterceptor(headers.get()));
    }
  }

  /** See {@link ProxiedHosts#hint(String)}. */
  String proxyHint() {
    synchronized (lock) {
      return ProxiedHosts.hint(urls.get(urlIndex).toString());
    }
  }

  FrameOffers offers() {
    return offers;
  }

  /**
   * Returns a random pause of 0.5 to 1.5 heartbeats, so that members do not reconnect
   * simultaneously.
   */
  Duration pause() {
    final double factor = 0.5 + surroundings.random().nextDouble();
    return Duration.ofNanos((long) (surroundings.heartbeat().toNanos() * factor));
  }

  /**
   * Retries to connect immediately. Every few attempts it switches to the peer's next URL, but not
   * before the first connection to the current one has succeeded or failed.
   *
   * @return false if the channel was replaced, so that pending calls must be repeated on {@link
   *     #current}
   */
  boolean nudge() {
    final ManagedChannel before;
    synchronized (lock) {
      before = channel;
      nudges = Math.min(nudges + 1, NUDGES_PER_URL);
      if (urls.size() > 1
          && nudges == NUDGES_PER_URL
          && channel.getState(false) != ConnectivityState.CONNECTING) {
        nudges = 0;
        urlIndex = (urlIndex + 1) % urls.size();
        channel = open(urls.get(urlIndex));
      }
    }
    if (before == inUse()) {
      before.resetConnectBackoff();
      return true;
    }
    before.shutdownNow();
    return false;
  }

  /** Gives up the connection or the attempt to open one. Pending calls fail. */
  void replace() {
    final ManagedChannel before;
    synchronized (lock) {
      before = channel;
      channel = open(urls.get(urlIndex));
    }
    before.shutdownNow();
  }

  /** Retries to connect immediately, without switching to another URL. */
  void retry() {
    inUse().resetConnectBackoff();
  }

  void close() {
    inUse().shutdownNow();
  }

  /** Rejects new calls and closes the channel when active calls have ended. */
  void finish() {
    inUse().shutdown();
  }

  private ManagedChannel inUse() {
    synchronized (lock) {
      return channel;
    }
  }

  /** Creates a channel, which connects on its first call. */
  private ManagedChannel open(URI url) {
    final EventLoops loops = surroundings.loops();
    return loops
        .withTcpProbes(url, loops.channel(url, deadline, offers::listenTo))
        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .build();
  }
}
