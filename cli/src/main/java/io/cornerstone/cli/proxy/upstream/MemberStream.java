package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A bidirectional stream to a member. It is used on one serial executor, and calls back on it. */
public final class MemberStream<R> {
  /** The stream reads no further responses while more than this waits for the executor. */
  private static final long WAITING_BYTES_MAX = 4 << 20;

  private static final int OVERHEAD_BYTES = 256;

  private final Upstream member;
  private final ClientCall<byte[], byte[]> call;
  private final Parser<R> parser;
  private final Executor executor;
  private final AtomicLong waitingBytes = new AtomicLong();
  private volatile boolean isPaced;
  private boolean hasEnded;

  public MemberStream(
      Upstream member, MethodDescriptor<?, R> method, Parser<R> parser, Executor executor) {
    this.member = member;
    this.call = member.newCall(Wire.raw(method));
    this.parser = parser;
    this.executor = executor;
  }

  /** Opens the stream. There are no callbacks after {@code onEnd} or {@link #cancel}. */
  public void start(Caller caller, Consumer<R> onResponse, Consumer<Status> onEnd) {
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            received(message, onResponse);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            executor.execute(() -> {
              if (!hasEnded) {
                hasEnded = true;
                onEnd.accept(
                    status.isOk()
                        ? Status.UNAVAILABLE.withDescription(
                            "grpc-proxy: a member ended the stream")
                        : Wire.forClient(status));
              }
            });
          }
        },
        caller.headers());
    call.request(1);
  }

  /** Like {@link #start}, but each response after the first needs a call of {@link #readNext}. */
  public void startPaced(Caller caller, Consumer<R> onResponse, Consumer<Status> onEnd) {
    isPaced = true;
    start(caller, onResponse, onEnd);
  }

  public void readNext() {
    call.request(1);
  }

  private void received(byte[] message, Consumer<R> onResponse) {
    R response = Wire.parse(parser, message);
    long bytes = (long) message.length + OVERHEAD_BYTES;
    boolean isFull = waitingBytes.addAndGet(bytes) > WAITING_BYTES_MAX;
    executor.execute(() -> {
      waitingBytes.addAndGet(-bytes);
      if (!hasEnded) {
        if (isFull && !isPaced) {
          call.request(1);
        }
        onResponse.accept(response);
      }
    });
    if (!isFull && !isPaced) {
      call.request(1);
    }
  }

  public Upstream member() {
    return member;
  }

  /** Returns whether a request would be sent without waiting in a buffer. */
  public boolean isReady() {
    return !hasEnded && call.isReady();
  }

  public void send(MessageLite request) {
    if (!hasEnded) {
      call.sendMessage(request.toByteArray());
    }
  }

  public void cancel() {
    hasEnded = true;
    call.cancel("no longer needed", null);
  }
}
