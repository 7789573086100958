package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.ClusterQuestion;
import io.cornerstone.client.internal.history.ClusterQuestion.Answer;
import io.cornerstone.client.internal.history.ClusterQuestion.Named;
import io.cornerstone.client.internal.history.ClusterQuestion.Unnamed;
import io.cornerstone.client.internal.history.ClusterRule;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks all endpoints for their cluster before the first request, and acts on the {@link
 * ClusterRule}. One round of questions runs at a time, and only while a request waits for it.
 *
 * <p>A majority ends the wait, but not the round. The other endpoints get no requests until their
 * questions have ended, so that no write reaches another cluster.
 *
 * <p>Runs on the client loop, unless stated otherwise.
 */
final class ClusterChoice {
  private static final Log LOG = Log.of(ClusterChoice.class);

  private final Transport transport;
  private final List<Consumer<@Nullable Failure>> waiting = new ArrayList<>();
  private volatile boolean isMade;
  private boolean isAsking;
  private boolean hasAwaitedNames;
  private Loop.Timer namesLimit = Loop.Timer.NONE;

  /** Whether a connected endpoint has missed the connect timeout, and no other has answered. */
  private boolean isSlow;

  private boolean isSplitLogged;

  /** Why the last round has failed; null if there was none. */
  private @Nullable Failure lastFailure;

  ClusterChoice(Transport transport) {
    this.transport = transport;
  }

  /** Whether requests may be sent. Thread-safe. */
  boolean isMade() {
    return isMade;
  }

  /** Whether a round has failed because the endpoints disagree, and not for lack of answers. */
  static boolean isSplit(Failure failure) {
    return failure.text().startsWith(ClusterRule.SPLIT);
  }

  /**
   * Joins the current round, or begins one. The pool must not be empty.
   *
   * @param then called with null, or with the reason why the round has chosen no cluster
   */
  void await(Consumer<@Nullable Failure> then) {
    waiting.add(then);
    if (!isAsking) {
      isAsking = true;
      if (hasAwaitedNames || transport.discovery().hasTriedAll()) {
        ask();
      } else {
        // Otherwise the name that is resolved first would decide.
        namesLimit = transport.pauses().begin(connectNanos(), this::namesAwaited);
        transport.discovery().awaitAll(this::namesAwaited);
      }
    }
  }

  /** The failure of a request whose deadline has come before the choice. */
  Failure timeout() {
    return lastFailure != null
        ? lastFailure
        : withEndpoints(
            StatusCode.DEADLINE_EXCEEDED, "too few endpoints have named their cluster in time");
  }

  private Failure withEndpoints(StatusCode code, String why) {
    return Failure.of(false, code, why + "; endpoints: " + transport.pool().describe());
  }

  private void namesAwaited() {
    if (!hasAwaitedNames) {
      hasAwaitedNames = true;
      namesLimit.cancel();
      ask();
    }
  }

  private void ask() {
    List<Endpoint> endpoints = transport.pool().listed();
    if (transport.isClosed()) {
      end(Failure.of(false, StatusCode.CANCELLED, "the client is closed"));
    } else if (endpoints.size() == 1) {
      end(null);
    } else {
      new Round(endpoints).start();
    }
  }

  private void end(@Nullable Failure failure) {
    if (failure == null && isSplitLogged) {
      LOG.info("the endpoints agree on a cluster now, so calls go on");
    }
    isAsking = false;
    lastFailure = failure;
    isMade = failure == null;
    List<Consumer<@Nullable Failure>> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(one -> one.accept(failure));
  }

  private long connectNanos() {
    return transport.config().connectTimeout().toNanos();
  }

  private long now() {
    return transport.seams().clock().nanos();
  }

  /** One question to each endpoint. */
  private final class Round {
    private final Map<Endpoint, Answer> answers = new LinkedHashMap<>();
    private final long startedAt = now();
    private final long timeoutNanos =
        Math.max(connectNanos(), isSlow ? transport.config().callTimeout().toNanos() : 0);
    private boolean hasSlowEndpoint;
    private long chosen; // 0 until the rule has named a cluster.

    Round(List<Endpoint> endpoints) {
      endpoints.forEach(endpoint -> answers.put(endpoint, Unnamed.PENDING));
    }

    void start() {
      for (Endpoint endpoint : List.copyOf(answers.keySet())) {
        endpoint.wake(startedAt);
        askStatus(endpoint.connection());
      }
    }

    private void askStatus(Connection at) {
      Probe.withoutToken(
          transport,
          at,
          MaintenanceGrpc.getStatusMethod(),
          StatusRequest.getDefaultInstance(),
          timeoutNanos,
          (status, failure) -> {
            if (failure != null && ClusterQuestion.needsWatch(failure)) {
              askWatch(at);
            } else {
              replied(at, status == null ? null : status.getHeader(), failure);
            }
          });
    }

    private void askWatch(Connection at) {
      Probe.withoutToken(
          transport,
          at,
          WatchGrpc.getWatchMethod(),
          ClusterQuestion.WATCH,
          timeoutNanos,
          (created, failure) -> replied(at, created == null ? null : created.getHeader(), failure));
    }

    private void replied(
        Connection at, @Nullable ResponseHeader header, @Nullable Failure failure) {
      if (transport.isClosed()) {
        return; // The requests that wait end by themselves.
      }
      Answer answer =
          failure != null
              ? ClusterQuestion.answer(failure)
              : ClusterQuestion.answer(
                  header == null ? ResponseHeader.getDefaultInstance() : header);
      answers.put(at.endpoint(), answer);
      if (failure != null && answer == Unnamed.FAILED) {
        failed(at, failure);
      } else {
        at.succeeded();
      }
      if (chosen != 0) {
        keepOthersOut();
      } else {
        act(ClusterRule.next(answers));
      }
    }

    private void failed(Connection at, Failure failure) {
      long nanos = now() - startedAt;
      hasSlowEndpoint |= nanos >= timeoutNanos && at.endpoint().isConnected();
      transport.pool().silent(at, failure, nanos);
      transport.pool().failed(at, failure, startedAt);
    }

    private void act(ClusterRule.Next next) {
      switch (next) {
        case ClusterRule.Wait() -> {}
        case ClusterRule.Use(long id) -> {
          chosen = id;
          transport.history().choose(id);
          keepOthersOut();
          end(null);
        }
        case ClusterRule.UseAny() -> end(null);
        case ClusterRule.AskAgain() -> {
          isSlow = hasSlowEndpoint;
          end(withEndpoints(StatusCode.UNAVAILABLE, "no endpoint answers"));
        }
        case ClusterRule.Split(String reason) -> {
          if (!isSplitLogged) {
            isSplitLogged = true;
            LOG.warn("calls fail, because {}", reason);
          }
          end(Failure.of(false, StatusCode.UNAVAILABLE, reason));
        }
      }
    }

    private void keepOthersOut() {
      answers.forEach((endpoint, answer) -> {
        if (answer instanceof Named(long id) && id != chosen) {
          transport.history().excludeIfForeign(endpoint.toString(), id);
        }
      });
      transport
          .pool()
          .withhold(
              answers.keySet().stream()
                  .filter(endpoint -> answers.get(endpoint) == Unnamed.PENDING)
                  .collect(Collectors.toUnmodifiableSet()));
    }
  }
}
