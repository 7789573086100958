package io.cornerstone.benchmarks.server;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A running cluster under measurement, with four clients that have the default settings. */
final class Subject implements AutoCloseable {
  private static final int CLIENTS = 4;
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

  private final ProcessCluster cluster;
  private final List<Client> clients = new ArrayList<>();
  private ClientConfig config;

  private Subject(ProcessCluster cluster, TlsFiles tls) {
    this.cluster = cluster;
    this.config =
        ClientConfig.DEFAULT
            .withEndpoints(cluster.endpoints().stream().map(URI::toString).toList())
            .withTls(tls);
  }

  static Subject start(ServerBinary binary, int members) {
    return new Subject(
        ProcessCluster.start(binary, members),
        binary.hasTls()
            ? TlsFiles.DEFAULT.withTrustedCa(TestCertificates.trustedCa())
            : TlsFiles.DEFAULT);
  }

  ProcessCluster cluster() {
    return cluster;
  }

  ServerProcess firstMember() {
    return cluster.members().get(0);
  }

  /** Returns the client of a caller; callers are spread evenly over the clients. */
  Client client(int caller) {
    while (clients.size() <= caller % CLIENTS) {
      clients.add(Client.connect(config));
    }
    return clients.get(caller % CLIENTS);
  }

  /** Switches access control on. Later clients log in as a user without the role root. */
  void enableAccessControl() {
    Auth auth = client(0).auth();
    for (String name : List.of("root", "bench")) {
      auth.roleAdd(name).join();
      auth.userAdd(name, name).join();
      auth.userGrantRole(name, name).join();
    }
    auth.roleGrant("bench", Permission.readWrite(Load.ALL_KEYS)).join();
    auth.enable().join();
    config = config.withCredentials(new Credentials("bench", "bench"));
    disconnect();
  }

  /** Closes the clients and their watchers. The next use connects again. */
  void disconnect() {
    clients.forEach(Client::close);
    clients.clear();
  }

  /** Returns the processor time of all members so far. */
  Duration cpu() {
    return cluster.members().stream()
        .map(member ->
            ProcessHandle.of(member.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the resident memory of the first member. Needs Linux. */
  double residentMegabytes() throws IOException {
    String status = Files.readString(Path.of("/proc/" + firstMember().pid() + "/status"));
    return Long.parseLong(RESIDENT.matcher(status).results().findFirst().orElseThrow().group(1))
        * 1024
        / 1e6;
  }

  @Override
  public void close() {
    disconnect();
    cluster.close();
  }
}
