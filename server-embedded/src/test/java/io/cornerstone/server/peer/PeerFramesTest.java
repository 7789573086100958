package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.peer.wire.PeerBatch;
import io.cornerstone.server.peer.wire.PeerWelcome;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.stub.StreamObserver;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bytes on their way through a real HTTP/2 decoder to the handler of messages. */
class PeerFramesTest {
  private static final int CALL = 7;
  private static final long PEER = 2;
  private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  private final List<Message> received = new ArrayList<>();
  private final List<Status.Code> failures = new ArrayList<>();
  private final ThreadScheduler scheduler = new ThreadScheduler((name, failure) -> {});
  private final PeerService service =
      new PeerService(
          handler(),
          new PeerSeams(
              new SystemClock(), scheduler, new Random(TestSeeds.vary(1)), PeerMeter.NONE),
          from -> {});

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void theFramesHaveTheDocumentedBytes() {
    assertThat(ByteBufUtil.hexDump(PeerFrames.offer(new UnpooledByteBufAllocator(false), CALL)))
        .isEqualTo("000004" + "f5" + "00" + "00000000" + "00000007");
    assertThat(ByteBufUtil.hexDump(frames(CALL, new byte[] {1, 2})))
        .isEqualTo("000006" + "f6" + "01" + "00000000" + "00000007" + "0102");
  }

  @Test
  void aBatchArrivesWholeWhereverItsPartsEnd() {
    final EmbeddedChannel connection = connect();
    exchange(connection, CALL);
    for (int parts = 1; parts <= 2; parts++) {
      for (int less = 0; less < 40; less++) {
        final Message message = append(parts * PeerFrames.PART_BYTES_MAX - less);
        receive(connection, frames(CALL, message));
        assertThat(received).containsExactly(message);
        received.clear();
      }
    }
  }

  @Test
  void framesWithoutAnOpenCallAreDropped() {
    final EmbeddedChannel connection = connect();
    receive(connection, frames(CALL, append(1)));
    exchange(connection, CALL).onCompleted();
    receive(connection, frames(CALL, append(2)));
    exchange(connection, CALL + 1);
    receive(connection, frames(CALL, append(3)));
    receive(connection, frames(CALL + 1, append(4)));
    assertThat(received).containsExactly(append(4));
  }

  @Test
  void aMalformedBatchEndsTheCall() {
    final EmbeddedChannel connection = connect();
    exchange(connection, CALL);
    receive(connection, frames(CALL, new byte[] {10, 100}));
    receive(connection, frames(CALL, append(1)));
    assertThat(failures).containsExactly(Status.Code.INVALID_ARGUMENT);
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "1.5", "99999999999"})
  void aMalformedHeaderRequestsNothing(String text) {
    final Metadata headers = new Metadata();
    headers.put(PeerFrames.HEADER, text);
    final Attributes attributes =
        Attributes.newBuilder().set(FrameReceiver.CONNECTION, connect()).build();
    assertThat(FrameReceiver.Request.of(attributes, headers)).isNull();
  }

  static List<Long> seeds() {
    return SimSeeds.chosenOr(1, 20);
  }

  /** Frames with any type, flags, length and content end the call at most, never the connection. */
  @ParameterizedTest
  @MethodSource("seeds")
  void damagedFramesDoNotHarmTheNextCall(long seed) {
    final Random random = new Random(seed);
    final EmbeddedChannel connection = connect();
    for (int call = 1; call <= 200; call++) {
      exchange(connection, call);
      final Message message = append(random.nextInt(40));
      received.clear();
      receive(connection, frames(call, message));
      assertThat(received).containsExactly(message);
      for (int i = 0; i < 3; i++) {
        receive(connection, damaged(frames(call, message), random));
      }
      assertThat(connection.isOpen()).isTrue();
    }
    assertThat(failures).containsOnly(Status.Code.INVALID_ARGUMENT);
  }

  /** The caller's side: only an intact offer for the latest call makes it send frames. */
  @ParameterizedTest
  @MethodSource("seeds")
  void damagedOffersDoNotHarmTheNextCall(long seed) {
    final Random random = new Random(seed);
    final EmbeddedChannel connection = connect();
    final FrameOffers offers = new FrameOffers();
    offers.listenTo(connection.pipeline().get(Http2ConnectionHandler.class));
    for (int i = 0; i < 50; i++) {
      final int call = offers.nextCall();
      final byte[] offer =
          ByteBufUtil.getBytes(PeerFrames.offer(new UnpooledByteBufAllocator(false), call));
      final byte[] damaged = damaged(offer.clone(), random);
      receive(connection, damaged);
      final boolean isIntact =
          damaged[3] == PeerFrames.OFFER
              && Arrays.equals(damaged, 9, damaged.length, offer, 9, offer.length);
      if (!isIntact) {
        assertThat(offers.accept(call, () -> {})).isNull();
      }
      receive(connection, offer);
      assertThat(offers.accept(call, () -> {})).isNotNull();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aHeaderRequestsFramesOnlyIfItIsANumber(long seed) {
    final Random random = new Random(seed);
    final Attributes attributes =
        Attributes.newBuilder().set(FrameReceiver.CONNECTION, new EmbeddedChannel()).build();
    for (int i = 0; i < 50; i++) {
      final StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(12), 0, 16)
          .forEach(c -> text.append("0123456789-+ .x~".charAt(c)));
      final Metadata headers = new Metadata();
      headers.put(PeerFrames.HEADER, text.toString());
      final FrameReceiver.Request request = FrameReceiver.Request.of(attributes, headers);
      if (request != null) {
        assertThat(request.call()).isEqualTo(Long.parseLong(text.toString()));
      }
    }
  }

  private static byte[] damaged(byte[] frame, Random random) {
    final int header = Http2CodecUtil.FRAME_HEADER_LENGTH;
    final ByteBuf bytes = Unpooled.wrappedBuffer(frame);
    switch (random.nextInt(8)) {
      case 0 -> bytes.setByte(3, random.nextInt(0x20, 0x100)); // Not a type of HTTP/2 itself.
      case 1 -> bytes.setByte(4, random.nextInt());
      case 4 -> bytes.setInt(5, random.nextInt()); // The stream.
      case 2, 3 -> {
        final int length = random.nextInt(frame.length - header);
        bytes.setMedium(0, length).writerIndex(header + length);
      }
      default -> bytes.setByte(random.nextInt(header, frame.length), random.nextInt());
    }
    return ByteBufUtil.getBytes(bytes);
  }

  private static EmbeddedChannel connect() {
    final EmbeddedChannel connection =
        new EmbeddedChannel(
            new Http2ConnectionHandlerBuilder()
                .server(true)
                .frameListener(new Http2FrameAdapter())
                .build());
    connection.writeInbound(Http2CodecUtil.connectionPrefaceBuf());
    receive(connection, EMPTY_SETTINGS);
    return connection;
  }

  private static void receive(EmbeddedChannel connection, byte[] bytes) {
    connection.writeInbound(Unpooled.wrappedBuffer(bytes));
    connection.releaseOutbound();
  }

  private StreamObserver<PeerBatch> exchange(EmbeddedChannel connection, int call) {
    final FrameReceiver.Request request = new FrameReceiver.Request(connection, call);
    final Context context =
        Context.current().withValues(PeerHeaders.FROM, PEER, PeerHeaders.FRAMES, request);
    final Context before = context.attach();
    try {
      return service.exchange(new Answers());
    } finally {
      context.detach(before);
    }
  }

  private static Message append(int bytes) {
    final byte[] data = new byte[bytes];
    new Random(bytes).nextBytes(data);
    final Entry entry = new Entry(2, 9, Entry.Type.COMMAND, ByteString.copyFrom(data));
    return new Message.AppendRequest(2, new LogPosition(1, 8), List.of(entry), 7);
  }

  private static byte[] frames(int call, Message message) {
    final ByteString encoded = GeneratedCodec.encode(message).toByteString();
    return frames(call, PeerBatch.newBuilder().addMessages(encoded).build().toByteArray());
  }

  private static byte[] frames(int call, byte[] batch) {
    final ByteBuf frames =
        PeerFrames.batch(UnpooledByteBufAllocator.DEFAULT, call, ByteBuffer.wrap(batch), 100);
    try {
      return ByteBufUtil.getBytes(frames);
    } finally {
      frames.release();
    }
  }

  private PeerHandler handler() {
    return (PeerHandler)
        Proxy.newProxyInstance(
            PeerHandler.class.getClassLoader(),
            new Class<?>[] {PeerHandler.class},
            (proxy, method, arguments) -> {
              assertThat(method.getName()).isEqualTo("received");
              ((List<?>) arguments[1]).forEach(message -> received.add((Message) message));
              return null;
            });
  }

  private final class Answers implements StreamObserver<PeerWelcome> {
    @Override
    public void onNext(PeerWelcome welcome) {}

    @Override
    public void onError(Throwable failure) {
      failures.add(Status.fromThrowable(failure).getCode());
    }

    @Override
    public void onCompleted() {}
  }
}
