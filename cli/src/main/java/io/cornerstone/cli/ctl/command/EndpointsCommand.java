package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Encryption;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.internal.input.Endpoints;
import java.util.List;
import java.util.concurrent.CompletionException;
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
      List<String> urls =
          members.members().stream()
              .flatMap(member -> member.clientUrls().stream())
              .map(Endpoints::target)
              .toList();
      warnOfPlainLogin(urls);
      return urls;
    } catch (CompletionException e) {
      throw new Failure(
          Failure.ERROR,
          "failed to fetch endpoints from etcd cluster member list: " + context().reason(e));
    }
  }

  /** Only warns: etcdctl calls such URLs too, and scripts expect a line for each. */
  private void warnOfPlainLogin(List<String> urls) {
    ClientConfig config = context().config();
    boolean hasLogin = config.credentials().isPresent() || config.tokenSupplier().isPresent();
    List<String> plain = urls.stream().filter(url -> !Encryption.isPrivate(address(url))).toList();
    if (hasLogin && !plain.isEmpty() && Encryption.hasOnlyPrivateEndpoints(client())) {
      context()
          .console()
          .err()
          .println(
              "Warning: --cluster sends your password or token without encryption to "
                  + String.join(", ", plain)
                  + ". To avoid that, list the members in --endpoints and leave out --cluster.");
    }
  }

  /** Returns an endpoint in the form that the client takes. */
  final String address(String endpoint) {
    return context().options().withScheme(endpoint);
  }
}
