package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Encryption;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.internal.net.Endpoints;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Base class of commands that call each endpoint in turn. */
abstract class EndpointsCommand extends CtlCommand {
  @Option(names = "--cluster", description = "Use the client URLs of all members as endpoints.")
  private boolean cluster;

  EndpointsCommand(Context context) {
    super(context);
  }

  /** Returns the given endpoints, or with {@code --cluster} the client URLs of all members. */
  final List<String> endpoints() {
    if (!cluster) {
      return context().options().endpoints();
    }
    try {
      MemberListResult members = client().cluster().memberList().join();
      return members.members().stream()
          .flatMap(member -> member.clientUrls().stream())
          .map(Endpoints::target)
          .toList();
    } catch (CompletionException e) {
      throw new Failure(
          Failure.ERROR,
          "failed to fetch endpoints from etcd cluster member list: " + context().reason(e));
    }
  }

  /**
   * Calls one of the {@link #endpoints}. Fails without a request if that would expose the login.
   *
   * @param request takes the endpoint in the form that the client needs
   */
  final <T> CompletableFuture<T> call(
      String endpoint, Function<String, CompletableFuture<T>> request) {
    ClientConfig config = context().config();
    boolean hasLogin = config.credentials().isPresent() || config.tokenSupplier().isPresent();
    String address = context().options().withScheme(endpoint);
    if (cluster && hasLogin && !Encryption.mayGetLoginOf(client()).test(address)) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "not called, since it would get your password or token in plain text; let the member"
                  + " advertise only https URLs, or list the members in --endpoints without --cluster"));
    }
    return request.apply(address);
  }
}
