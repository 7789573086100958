package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.server.rpc.budget.Reply;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.stub.StreamObserver;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplySenderTest implements StreamObserver<Reply> {
  private final List<String> sent = new ArrayList<>();
  private final List<Runnable> tasks = new ArrayList<>();
  private final EventExecutor otherThread =
      (EventExecutor)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {EventExecutor.class},
              (proxy, method, arguments) ->
                  method.getName().equals("execute") && tasks.add((Runnable) arguments[0]));

  @Test
  void aSmallReplyIsSentByTheEventLoop() {
    new ReplySender(otherThread).send(this, reply(1));
    assertThat(sent).isEmpty();
    tasks.forEach(Runnable::run);
    assertThat(sent).containsExactly("reply", "end");
  }

  @Test
  void aLargeReplyNeverWaitsOutsideTheBudget() {
    new ReplySender(otherThread).send(this, reply(ReplySender.QUEUED_BYTES_MAX + 1));
    assertThat(sent).containsExactly("reply", "end");
    assertThat(tasks).isEmpty();
  }

  private static Reply reply(int bytes) {
    return new Reply(
        ResponseHeader.getDefaultInstance(),
        ByteString.copyFrom(new byte[bytes]),
        RangeResponse.getDefaultInstance());
  }

  @Override
  public void onNext(Reply reply) {
    sent.add("reply");
  }

  @Override
  public void onError(Throwable failure) {
    throw new AssertionError(failure);
  }

  @Override
  public void onCompleted() {
    sent.add("end");
  }
}
