package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.Peer;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares our {@code putAll} with jetcd's puts, of which 200 are open at a time. Each run has a
 * new process and a new etcd, and warms both up with a fifth of the keys. The clients take turns,
 * and the table shows the medians.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.clients.ImportComparison \
 *     [--rounds 3] [--keys 100000] [--value-bytes 256]
 * </pre>
 */
public final class ImportComparison {
  private static final List<Peer> PEERS =
      List.of(
          new Peer(
              "Cornerstone, putAll",
              Path.of("benchmarks/target/cornerstone-benchmarks.jar"),
              CornerstoneImport.class.getName()),
          new Peer(
              "jetcd, 200 open puts",
              Path.of("benchmarks/baselines/jetcd/target/peer-jetcd.jar"),
              "io.cornerstone.benchmarks.jetcd.JetcdImport"));

  private ImportComparison() {}

  /** Runs the comparison from the root of the repository. */
  public static void main(String[] arguments) throws Exception {
    CommandLine line = new CommandLine(List.of("--rounds", "--keys", "--value-bytes"), arguments);
    int keys = line.count("--keys", 100_000);
    int valueBytes = line.count("--value-bytes", 256);
    PeerComparison.compare(
        PEERS,
        line.count("--rounds", 3),
        endpoint -> List.of(endpoint, Integer.toString(keys), Integer.toString(valueBytes)));
  }
}
