package io.cornerstone.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The check of a new session against the answers that etcd's proxy gives. */
class RenewalCheckTest {
  private static final LeaseId LEASE = new LeaseId(7);
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final EtcdException TIMEOUT =
      new EtcdException(StatusCode.DEADLINE_EXCEEDED, null, "no answer");

  private final Queue<CompletableFuture<KeepAliveResult>> answers = new ArrayDeque<>();

  @Test
  void aDroppedAnswerIsNoRefusal() {
    answers.add(CompletableFuture.failedFuture(TIMEOUT));
    answers.add(remaining(TTL));

    assertThat(check()).isCompleted();
    assertThat(answers).isEmpty();
  }

  @Test
  void anAnswerWithLessThanTheTtlIsARefusal() {
    answers.add(remaining(TTL.minusSeconds(5)));

    assertThatThrownBy(check()::join).hasMessageContaining("gRPC proxy does not renew");
  }

  @Test
  void aProxyThatNeverAnswersFailsWithThatCause() {
    assertThatThrownBy(check()::join).cause().isSameAs(TIMEOUT);
  }

  private static CompletableFuture<KeepAliveResult> remaining(Duration ttl) {
    return CompletableFuture.completedFuture(
        new KeepAliveResult(Header.NONE, LEASE, Optional.of(ttl)));
  }

  private CompletableFuture<?> check() {
    return RenewalCheck.run(behindProxy(Client.class), LEASE, TTL);
  }

  private <T> T behindProxy(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "config" -> ClientConfig.DEFAULT.withCredentials(TestClusterConfig.ROOT);
                  case "memberList" ->
                      CompletableFuture.completedFuture(
                          new MemberListResult(Header.NONE, List.of()));
                  case "keepAliveOnce" ->
                      answers.isEmpty()
                          ? CompletableFuture.failedFuture(TIMEOUT)
                          : answers.remove();
                  default -> behindProxy(method.getReturnType());
                }));
  }
}
