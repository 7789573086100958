package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Correct requests are answered in order, however they arrive, and their memory is counted. */
class HttpInputPropertyTest {
  private static final Pattern ANSWER = Pattern.compile("<(\\d+ -?\\d+)>");
  private static final String SMALL = "POST /echo?0 HTTP/1.1\r\nContent-Length: 0\r\n\r\n";

  private final MemoryBudget memory = new MemoryBudget(MemoryBudget.BYTES_MIN);
  private final ClientMemory clients = memory.clients();
  private final StringBuilder received = new StringBuilder();
  private boolean isCancelled;
  private @Nullable Runnable nextAnswer;
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new HttpServerCodec(8 << 10, 64 << 10, 64 << 10),
          new HttpConnection(
              new Routes().add("/echo", Route.any(this::echo)),
              new HttpRules(Set.of(), Set.of(), 1 << 20),
              new HttpLoad(memory)));

  /** Prepares an answer with the query and the hash of the body. */
  private RequestBody echo(Exchange exchange) {
    exchange.onClosed(() -> isCancelled = true);
    StringBuilder body = new StringBuilder();
    return new RequestBody() {
      @Override
      public void data(byte[] bytes) {
        body.append(new String(bytes, US_ASCII));
      }

      @Override
      public void end() {
        String text = "<" + exchange.rawQuery() + " " + body.toString().hashCode() + ">";
        nextAnswer = () -> exchange.respond(200, Exchange.TEXT, text);
      }
    };
  }

  @AfterEach
  void releasesAllMemory() {
    if (channel.isOpen()) {
      channel.pipeline().firstContext().close();
    }
    channel.finishAndReleaseAll();
    assertThat(clients.heldBytes()).isZero();
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 30).map(TestSeeds::vary);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void answersRequestsThatAreCutAtRandomInOrder(long seed) {
    Random random = new Random(seed);
    StringBuilder input = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      String body = "ab\r\n".repeat(size(random, 10_000)) + "c".repeat(size(random, 40_000));
      input.append(request(random, i, body));
      expected.add(i + " " + body.hashCode());
    }
    for (int sent = 0; sent < input.length(); ) {
      // Like a socket, which may deliver data that was on its way when the reading stopped.
      if (channel.config().isAutoRead() || random.nextInt(20) == 0) {
        int until = Math.min(input.length(), sent + 1 + size(random, 65_000));
        send(input.substring(sent, until));
        sent = until;
      }
      if (random.nextBoolean()) {
        answer();
      }
    }
    answerAll();

    assertThat(ANSWER.matcher(received).results().map(found -> found.group(1)))
        .containsExactlyElementsOf(expected);
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  /** Returns a number below the limit, of which each order of magnitude is as likely. */
  private static int size(Random random, int limit) {
    return (int) Math.pow(limit, random.nextDouble()) - 1;
  }

  private static String request(Random random, int number, String body) {
    String head =
        "POST /echo?%d HTTP/1.1\r\nA: %s\r\n%s"
            .formatted(
                number, "a".repeat(size(random, 50_000)), "B: b\r\n".repeat(size(random, 500)));
    if (body.isEmpty() || random.nextBoolean()) {
      return head + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
    return "%sTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n%s\r\n"
        .formatted(head, body.length(), body, "C: c\r\n".repeat(size(random, 20)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2000, 20_000})
  void pipelinedRequestsWaitAsBytesAndAreAnsweredAfterAHalfClose(int requests) {
    send(SMALL.repeat(requests));
    long bytes = (long) requests * SMALL.length();
    assertThat(clients.heldBytes()).isBetween(bytes - (32 << 10), bytes);
    channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);

    answerAll();

    assertThat(ANSWER.matcher(received).results()).hasSize(requests);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aFullBudgetAdmitsALargeTokenAndRefusesALongField() {
    long others = clients.bytesMax(Use.CONNECTION);
    clients.reserve(Use.CONNECTION, others);
    send(SMALL.replace("\r\n\r\n", "\r\nAuthorization: " + "t".repeat(8192) + "\r\n\r\n"));
    answerAll();
    assertThat(received).startsWith("HTTP/1.1 200 ");

    send("POST /echo HTTP/1.1\r\nA: " + "a".repeat(30_000));
    answerAll();

    assertThat(received).contains("HTTP/1.1 503 ", MemoryBudget.SETTING);
    assertThat(channel.isOpen()).isFalse();
    clients.release(Use.CONNECTION, others);
  }

  @Test
  void aRequestThatRunsIsAnsweredAlthoughThoseBehindItDoNotFit() {
    long others = clients.bytesMax(Use.CONNECTION);
    clients.reserve(Use.CONNECTION, others);
    send(SMALL.repeat(2000));
    answerAll();

    assertThat(received).startsWith("HTTP/1.1 200 ").containsIgnoringCase("connection: close");
    assertThat(ANSWER.matcher(received).results()).hasSize(1);
    assertThat(channel.isOpen()).isFalse();
    clients.release(Use.CONNECTION, others);
  }

  @Test
  void aRequestBeforeRefusedInputEndsWithItsClient() {
    long others = clients.bytesMax(Use.CONNECTION);
    clients.reserve(Use.CONNECTION, others);
    send(SMALL + "POST /echo HTTP/1.1\r\nA: " + "a".repeat(30_000));
    assertThat(isCancelled).isFalse();

    channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);

    assertThat(isCancelled).isTrue();
    clients.release(Use.CONNECTION, others);
  }

  @Test
  void aRequestBeforeUnreadOnesEndsWithItsClient() {
    send(SMALL.repeat(100));
    assertThat(isCancelled).isFalse();

    channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);

    assertThat(isCancelled).isTrue();
  }

  private void send(String text) {
    channel.writeInbound(Unpooled.wrappedBuffer(text.getBytes(US_ASCII)));
  }

  private void answerAll() {
    do {
      answer();
    } while (nextAnswer != null);
  }

  private void answer() {
    if (nextAnswer != null) {
      Runnable answer = requireNonNull(nextAnswer);
      nextAnswer = null;
      answer.run();
    }
    channel.runPendingTasks();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      received.append(part.toString(US_ASCII));
      part.release();
    }
  }
}
