package io.cornerstone.cli.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Where the gateway connects while lookups fail. */
@Timeout(60)
class LastAddressesIT {
  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Queue<Runnable> lookups = new ArrayDeque<>();
  private ServerSocket first;
  private ServerSocket second;
  private Dialer dialer;
  private List<InetSocketAddress> records = List.of();
  private boolean isHanging;
  private volatile long seconds;

  @BeforeEach
  void listen() throws IOException {
    first = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    second = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Ticker clock =
        new Ticker() {
          @Override
          public long read() {
            return TimeUnit.SECONDS.toNanos(seconds);
          }
        };
    dialer = new Dialer(this::resolve, this::execute, Duration.ofHours(1), clock);
    records = List.of(address(first));
    dialer.prepare(loops.next());
  }

  @AfterEach
  void close() throws IOException {
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    first.close();
    second.close();
  }

  @Test
  void usesTheLastAddressesUntilTheyAreThirtySecondsOld() {
    records = List.of();

    seconds = 29;
    assertReaches(dial(), first);
    seconds = 30;
    assertThat(dial().cause()).hasMessage("no such name");
  }

  @Test
  void aNewAnswerReplacesThemAndStartsTheTimeAgain() {
    seconds = 20;
    records = List.of(address(second));
    assertReaches(dial(), second);

    seconds = 49;
    records = List.of();
    assertReaches(dial(), second);
  }

  @Test
  void usesThemLongBeforeAHangingLookupTimesOut() {
    isHanging = true;

    assertReaches(dial(), first);
  }

  @Test
  void waitsForASlowLookupIfTheyAreTooOld() throws InterruptedException {
    seconds = 30;
    records = List.of(address(second));
    isHanging = true;

    Future<SocketChannel> socket = dialer.dial(loops.next());
    // The only loop runs its timers in order, so the patience of the dialer ends first.
    loops.schedule(lookups.remove(), 2 * Dialer.PATIENCE_MILLIS, TimeUnit.MILLISECONDS).sync();

    assertReaches(done(socket), second);
  }

  private void execute(Runnable lookup) {
    if (isHanging) {
      lookups.add(lookup);
    } else {
      lookup.run();
    }
  }

  private List<InetSocketAddress> resolve() throws IOException {
    if (records.isEmpty()) {
      throw new IOException("no such name");
    }
    return records;
  }

  private Future<SocketChannel> dial() {
    return done(dialer.dial(loops.next()));
  }

  private static Future<SocketChannel> done(Future<SocketChannel> socket) {
    assertThat(socket.awaitUninterruptibly(20, TimeUnit.SECONDS)).as("the dial has ended").isTrue();
    return socket;
  }

  private static void assertReaches(Future<SocketChannel> socket, ServerSocket member) {
    assertThat(socket.cause()).isNull();
    assertThat(socket.getNow().remoteAddress()).isEqualTo(address(member));
  }

  private static InetSocketAddress address(ServerSocket member) {
    return (InetSocketAddress) member.getLocalSocketAddress();
  }
}
