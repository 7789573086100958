package io.cornerstone.cli.proxy.upstream;

import io.cornerstone.client.internal.history.ClusterQuestion;
import io.cornerstone.client.internal.history.ClusterQuestion.Answer;
import io.cornerstone.client.internal.history.ClusterQuestion.Named;
import io.cornerstone.client.internal.history.ClusterQuestion.Unnamed;
import io.cornerstone.client.internal.history.ClusterRule;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.transport.SentMark;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the configured members for their cluster, as a client does, and admits those that the {@link
 * ClusterRule} allows. Calls at a member wait for that. A member that is down, or of another
 * cluster, is asked again until it names the chosen one.
 *
 * <p>Runs on one serial executor.
 */
final class Admission {
  private static final Log log = Log.of(Admission.class);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration PAUSE_AFTER_CHOICE = Duration.ofSeconds(1);
  private static final long TIMEOUT_SECONDS = 2;

  /** For members that are connected, and of which none has answered in the shorter time. */
  private static final long SLOW_TIMEOUT_SECONDS = 10;

  private static final Status NOT_ADMITTED =
      Status.UNAVAILABLE.withDescription("grpc-proxy: no member of the cluster has answered");

  private final List<Upstream> members;
  private final SerialExecutor executor;
  private final Map<Upstream, Answer> answers = new LinkedHashMap<>();
  private final Set<Upstream> foreign = new HashSet<>();
  private long chosen; // 0 until the rule has named a cluster.
  private boolean isSlow;
  private boolean isSplitLogged;

  private Admission(List<Upstream> members, SerialExecutor executor) {
    this.members = members;
    this.executor = executor;
  }

  /** Holds all further calls at these members back, and begins to ask. Called on any thread. */
  static void start(List<Upstream> members, SerialExecutor executor) {
    members.forEach(Upstream::hold);
    executor.execute(new Admission(members, executor)::askAll);
  }

  private void askAll() {
    long seconds = isSlow ? SLOW_TIMEOUT_SECONDS : TIMEOUT_SECONDS;
    isSlow = false;
    for (Upstream member : members) {
      member.hold();
      answers.put(member, Unnamed.PENDING);
      ask(member, seconds);
    }
  }

  private void ask(Upstream member, long seconds) {
    Consumer<Failure> failed =
        failure -> {
          isSlow |= failure.code() == StatusCode.DEADLINE_EXCEEDED && member.isConnected();
          answered(member, ClusterQuestion.answer(failure));
        };
    Runnable watch =
        () ->
            new Question(
                    member, bytes -> Wire.parse(WatchResponse.parser(), bytes).getHeader(), failed)
                .send(WatchGrpc.getWatchMethod(), ClusterQuestion.WATCH.toByteArray(), seconds);
    new Question(
            member,
            bytes -> Wire.parse(StatusResponse.parser(), bytes).getHeader(),
            failure -> {
              if (ClusterQuestion.needsWatch(failure)) {
                watch.run();
              } else {
                failed.accept(failure);
              }
            })
        .send(
            MaintenanceGrpc.getStatusMethod(),
            StatusRequest.getDefaultInstance().toByteArray(),
            seconds);
  }

  private void answered(Upstream member, Answer answer) {
    if (chosen != 0) {
      settle(member, answer);
      return;
    }
    answers.put(member, answer);
    switch (ClusterRule.next(answers)) {
      case ClusterRule.Wait() -> {}
      case ClusterRule.Use(long id) -> {
        chosen = id;
        if (isSplitLogged) {
          log.info("the endpoints agree on a cluster now, so calls go on");
        }
        answers.forEach(this::settle);
      }
      case ClusterRule.UseAny() -> members.forEach(one -> one.decide(Status.OK));
      case ClusterRule.AskAgain() -> refuseAll(NOT_ADMITTED);
      case ClusterRule.Split(String reason) -> {
        if (!isSplitLogged) {
          isSplitLogged = true;
          log.warn("calls fail: reason={}", reason);
        }
        isSlow = false;
        refuseAll(Status.UNAVAILABLE.withDescription(reason));
      }
    }
  }

  private void refuseAll(Status refusal) {
    members.forEach(member -> member.decide(refusal));
    executor.schedule(PAUSE, this::askAll);
  }

  /** A member that will never name its cluster is admitted, unless it has named another before. */
  private void settle(Upstream member, Answer answer) {
    if (answer == Unnamed.PENDING) {
      return;
    }
    boolean isOwn =
        switch (answer) {
          case Named(long id) -> id == chosen;
          case Unnamed why -> why == Unnamed.NEVER && !foreign.contains(member);
        };
    if (isOwn) {
      if (foreign.remove(member)) {
        log.info("member belongs to the cluster again: endpoint={}", member);
      }
      member.decide(Status.OK);
      return;
    }
    if (answer instanceof Named && foreign.add(member)) {
      log.warn("member belongs to another cluster and is not used: endpoint={}", member);
    }
    member.decide(NOT_ADMITTED);
    if (!member.isRetired()) {
      executor.schedule(PAUSE_AFTER_CHOICE, () -> ask(member, SLOW_TIMEOUT_SECONDS));
    }
  }

  /** One request, of whose first response only the header matters. */
  private final class Question extends ClientCall.Listener<byte[]> {
    private final Upstream member;
    private final Function<byte[], ResponseHeader> header;
    private final Consumer<Failure> onFailure;
    private final SentMark mark = new SentMark();
    private volatile @Nullable ClientCall<byte[], byte[]> openStream;
    private @Nullable ResponseHeader first;

    Question(
        Upstream member, Function<byte[], ResponseHeader> header, Consumer<Failure> onFailure) {
      this.member = member;
      this.header = header;
      this.onFailure = onFailure;
    }

    void send(MethodDescriptor<?, ?> method, byte[] request, long seconds) {
      CallOptions options =
          CallOptions.DEFAULT
              .withDeadlineAfter(seconds, TimeUnit.SECONDS)
              .withStreamTracerFactory(mark);
      ClientCall<byte[], byte[]> call = member.newOwnCall(Wire.raw(method), options);
      openStream = method.getType().clientSendsOneMessage() ? null : call;
      call.start(this, new Metadata());
      call.sendMessage(request);
      if (openStream == null) {
        call.halfClose();
      }
      call.request(2);
    }

    @Override
    public void onMessage(byte[] message) {
      first = header.apply(message);
      ClientCall<byte[], byte[]> stream = openStream;
      if (stream != null) {
        stream.cancel("answered", null);
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      ResponseHeader named = first;
      Status end = Wire.forClient(status);
      StatusCode code = StatusCode.fromNumber(end.getCode().value());
      executor.execute(() -> {
        if (named != null) {
          answered(member, ClusterQuestion.answer(named));
        } else {
          onFailure.accept(Failure.of(mark.isSent(), code, String.valueOf(end.getDescription())));
        }
      });
    }
  }
}
