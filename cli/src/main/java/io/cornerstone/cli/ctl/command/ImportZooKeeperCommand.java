package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.zookeeper.Import;
import io.cornerstone.cli.ctl.zookeeper.Source;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies a subtree of ZooKeeper to keys, and compares both afterwards. */
@Command(
    name = "import-zookeeper",
    description = {
      "Copies the nodes of ZooKeeper below a path to keys, and then compares all of them.",
      "Can be repeated: writes only keys that are missing or different."
    },
    customSynopsis = "ctl import-zookeeper [options] <host:port,...[/path]>")
final class ImportZooKeeperCommand extends CtlCommand {
  private static final Duration CALL_TIMEOUT_MIN = Duration.ofMinutes(1);

  @Option(
      names = "--prefix",
      description = "Prefix that replaces the path in the keys; default the path and a slash.")
  private @Nullable String prefix;

  @Option(
      names = "--empty",
      description =
          "Nodes without data that become keys without a value: leaves, those without children"
              + " (default); all; or none.")
  private String empty = "leaves";

  @Option(
      names = "--ephemeral",
      description = "Copy ephemeral nodes, too. Their keys do not expire.")
  private boolean ephemeral;

  @Option(names = "--delete", description = "Delete keys with the prefix that have no node.")
  private boolean delete;

  @Option(names = "--check", description = "Only compare; change nothing.")
  private boolean check;

  @Option(
      names = "--zookeeper-auth",
      paramLabel = "scheme:credentials",
      description = "Credentials for ZooKeeper, such as digest:user:password.")
  private String auth = "";

  ImportZooKeeperCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    String servers = onlyWord("import-zookeeper takes one argument, the servers of ZooKeeper");
    try (Source source = Source.of(servers, auth);
        Client client = Client.connect(config())) {
      Import run = new Import(source, client, prefix(source), rules(), context()::printLine);
      if (!check) {
        run.copy();
      }
      long differences = run.check();
      if (differences > 0) {
        throw new Failure(
            Failure.ERROR,
            differences + " nodes are not copied; if they have just changed, run this again");
      }
    } catch (CompletionException e) {
      throw context().failure(e);
    } catch (UncheckedIOException e) {
      throw new Failure(Failure.ERROR, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      throw Failure.arguments(String.valueOf(e.getMessage()));
    }
  }

  /** Allows more time for a request, so that a change of leader does not end a long copy. */
  private ClientConfig config() {
    ClientConfig config = context().config();
    boolean isShort = config.callTimeout().compareTo(CALL_TIMEOUT_MIN) < 0;
    return isShort ? config.withCallTimeout(CALL_TIMEOUT_MIN) : config;
  }

  private String prefix(Source source) {
    String path = prefix == null ? source.root() : prefix;
    if (path.isEmpty() && delete) {
      throw Failure.arguments("--delete needs a prefix: it would delete all other keys");
    }
    return path.isEmpty() || path.endsWith("/") ? path : path + "/";
  }

  private Import.Rules rules() {
    Import.Empty included =
        switch (empty) {
          case "leaves" -> Import.Empty.LEAVES;
          case "all" -> Import.Empty.ALL;
          case "none" -> Import.Empty.NONE;
          default -> throw Failure.arguments("--empty must be leaves, all or none");
        };
    return new Import.Rules(included, ephemeral, delete);
  }
}
