package io.cornerstone.cli.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.v2.tree.Action;
import io.cornerstone.cli.v2.tree.Change;
import io.cornerstone.cli.v2.tree.Node;
import io.cornerstone.cli.v2.tree.Tree;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.cli.v2.tree.Write;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.http.HttpExtension.Host;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.raft.RaftStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The writer on a real member, with transactions that are lost or refused. */
@Timeout(300)
class WriteLoopIT {
  private final CompletableFuture<Host> host = new CompletableFuture<>();
  private final CompletableFuture<Callable<?>> lost = new CompletableFuture<>();
  private final ServerRun server =
      ServerRun.start(
          ServerConfig.DEFAULT,
          new ServerSeams() {
            @Override
            public Optional<HttpExtension> httpExtension(Host started) {
              host.complete(started);
              return Optional.empty();
            }
          });

  @BeforeEach
  void awaitServer() {
    var _ = Waits.get(server.ready().thenApply(done -> true), V2Http.TIMEOUT);
  }

  @AfterEach
  void stop() {
    server.kill();
  }

  @Test
  void aLostProposalIsGivenUpAndCannotOverwriteLaterWrites() throws Exception {
    WriteLoop loop = losingItsFirstProposal();
    assertFails(set(loop, "lost"), EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL);
    assertThat(set(loop, "later").join().orElseThrow().index()).isEqualTo(2);
    deliverLost();
    Node node = StoreView.read(server.member(), view -> new Tree(view).get("/k"));
    assertThat(node).isEqualTo(new Node("/k", "later", 2, 2, Node.NEVER));
  }

  @Test
  void aProposalThatIsAppliedAfterItWasGivenUpTakesEffectOnce() throws Exception {
    WriteLoop loop = losingItsFirstProposal();
    assertFails(set(loop, "late"), EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL);
    deliverLost();
    assertThat(set(loop, "next").join().orElseThrow().previous())
        .isEqualTo(new Node("/k", "late", 2, 2, Node.NEVER));
  }

  @Test
  void aWriteThatIsTooLargeDoesNotChangeTheErrorsOfOthers() {
    List<Runnable> tasks = new ArrayList<>();
    WriteLoop loop = new WriteLoop(host.join(), new ShiftedClock(), tasks::add, V2Http.TIMEOUT);
    Write missing = write(Action.DELETE, "/missing", "");
    var before = loop.submit(missing, Caller.ANONYMOUS);
    var large = loop.submit(write(Action.SET, "/fourteen-bytes".repeat(512), ""), Caller.ANONYMOUS);
    var after = loop.submit(missing, Caller.ANONYMOUS);
    tasks.forEach(Runnable::run);
    assertFails(large, EtcdError.REQUEST_TOO_LARGE);
    assertThatThrownBy(before::join).hasCauseInstanceOf(V2Exception.class);
    assertThatThrownBy(after::join).hasCauseInstanceOf(V2Exception.class);
  }

  /** Runs on the caller's thread. The member reports a new term once the proposal is lost. */
  private WriteLoop losingItsFirstProposal() {
    Host real = host.join();
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          Callable<?> call = () -> method.invoke(real.member(), arguments);
          if (method.getName().equals("propose") && lost.complete(call)) {
            return new CompletableFuture<>();
          }
          Object result = call.call();
          return result instanceof RaftStatus now && lost.isDone()
              ? new RaftStatus(now.memberId(), now.role(), now.term() + 1, now.leader(), 0, 0)
              : result;
        };
    MemberApi member =
        (MemberApi)
            Proxy.newProxyInstance(
                MemberApi.class.getClassLoader(), new Class<?>[] {MemberApi.class}, calls);
    return new WriteLoop(
        new Host(member, real.methods(), real.scheduler(), real.metrics()),
        new ShiftedClock(),
        Runnable::run,
        V2Http.TIMEOUT);
  }

  private void deliverLost() throws Exception {
    ((CompletableFuture<?>) lost.join().call()).join();
  }

  private static CompletableFuture<Optional<Change>> set(WriteLoop loop, String value) {
    return loop.submit(write(Action.SET, "/k", value), Caller.SERVER);
  }

  private static Write write(Action action, String path, String value) {
    return new Write(action, path, value, Node.NEVER, "", 0, Set.of());
  }

  private static void assertFails(CompletableFuture<?> result, EtcdError error) {
    assertThatThrownBy(result::join).hasMessageContaining(error.message());
  }
}
