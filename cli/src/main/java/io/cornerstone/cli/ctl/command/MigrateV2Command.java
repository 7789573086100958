package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.migrate.Migration;
import io.cornerstone.cli.ctl.migrate.V2Source;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import io.cornerstone.cli.v2.client.V2Client;
import io.cornerstone.cli.v2.tree.NodePaths;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies the keys of the v2 API to v3 keys, and compares both afterwards. */
@Command(
    name = "migrate-v2",
    description = {
      "Copies the keys of the v2 API to v3 keys, and then compares all of them.",
      "Can be repeated. Does not change the v2 data."
    },
    customSynopsis = "ctl migrate-v2 [options] [path...]")
final class MigrateV2Command extends CtlCommand {
  /** Long enough that a change of leader does not end a long copy. */
  private static final Duration CALL_TIMEOUT_MIN = Duration.ofMinutes(1);

  @Option(names = "--prefix", description = "Text before the path in the v3 keys; default none.")
  private String prefix = "";

  @Option(names = "--overwrite", description = "Replace v3 keys that exist and differ.")
  private boolean overwrite;

  @Option(names = "--check", description = "Only compare; change nothing.")
  private boolean check;

  @Option(
      names = "--from",
      paramLabel = "URL",
      description = "Read another server, such as etcd 2: http://[user:password@]host:port.")
  private String from = "";

  @Option(names = "--from-cacert", description = "CA certificate of that server, in PEM.")
  private String cacert = "";

  @Option(names = "--from-cert", description = "Client certificate for that server, in PEM.")
  private String cert = "";

  @Option(names = "--from-key", description = "Key of --from-cert, in PEM.")
  private String key = "";

  MigrateV2Command(Context context) {
    super(context);
  }

  @Override
  void run() {
    List<String> paths =
        words().isEmpty() ? List.of("") : words().stream().map(NodePaths::clean).toList();
    Migration.Rules rules = new Migration.Rules(paths, prefix.replaceFirst("/$", ""), overwrite);
    ClientConfig config = context().config();
    Duration timeout = Collections.max(List.of(config.callTimeout(), CALL_TIMEOUT_MIN));
    try (Client client = Client.connect(config.withCallTimeout(timeout))) {
      V2Source source = from.isEmpty() ? V2Source.ofStore(client.kv()) : otherServer(timeout);
      Migration migration =
          new Migration(source, client, rules, System::currentTimeMillis, context()::printLine);
      if (!check) {
        migration.copy();
      }
      long differences = migration.check();
      if (differences > 0) {
        throw new Failure(
            Failure.ERROR,
            differences + " keys are missing or differ; --overwrite replaces existing v3 keys");
      }
    } catch (CompletionException | IOException | UncheckedIOException | V2Exception e) {
      throw context().failure(e);
    }
  }

  private V2Source otherServer(Duration timeout) throws IOException {
    URI url =
        V2Client.parseUrl(from.replaceFirst("(/v2/keys)?/*$", "/v2/keys"))
            .orElseThrow(() -> Failure.arguments("--from must be an http or https URL"));
    GlobalOptions.Server server = new GlobalOptions.Server(cacert, cert, key, true);
    TlsFiles tls = server.tls();
    server.requireTlsUsed(List.of(url.toString()), "--from", "--from-");
    context().printLine("hidden nodes of another server are copied only if their paths are given");
    return V2Source.ofServer(new V2Client(url, tls, Proxy.NO_PROXY, timeout));
  }
}
