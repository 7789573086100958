package io.cornerstone.server.boot;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.local.LocalPort;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates clients that call a member in this JVM without a socket. */
public final class LocalClients {
  private LocalClients() {}

  /** Returns a client of one server, which falls back to the other voters of its cluster. */
  public static Client of(ServerRun run, ClientConfig config) {
    final List<String> own = run.clientUrls().stream().map(URI::toString).toList();
    return of(
        () -> run, () -> otherVoters(run), own.isEmpty() ? config : config.withEndpoints(own));
  }

  /**
   * Returns a client that follows a changing server. Neither supplier may block.
   *
   * @param current the server that runs now; null if none does
   * @param others the client URLs of the other members
   */
  public static Client of(
      Supplier<@Nullable ServerRun> current, Supplier<List<String>> others, ClientConfig config) {
    return GrpcClient.start(
        config,
        new LocalMember() {
          @Override
          public @Nullable LocalPort port() {
            final ServerRun run = current.get();
            return run == null ? null : run.localPort();
          }

          @Override
          public List<String> others() {
            return others.get();
          }
        });
  }

  /** After the stop, a server that starts on the member's data is one of the others. */
  private static List<String> otherVoters(ServerRun run) {
    final boolean hasStopped = run.localPort().isClosed();
    return run.member().members().stream()
        .filter(
            member -> (hasStopped || member.getID() != run.memberId()) && !member.getIsLearner())
        .flatMap(member -> member.getClientURLsList().stream())
        .toList();
  }
}
