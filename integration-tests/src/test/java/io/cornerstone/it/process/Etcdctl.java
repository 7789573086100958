package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.RealEtcd;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs {@code etcdctl} against one server or all members of a cluster. */
final class Etcdctl {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Path binary;
  private final String endpoint;

  Etcdctl(RealEtcd etcd, URI clientUrl) {
    this.binary = etcd.etcdctl();
    this.endpoint = clientUrl.getAuthority();
  }

  Etcdctl(Path binary, List<URI> clientUrls) {
    this.binary = binary;
    this.endpoint = clientUrls.stream().map(URI::getAuthority).collect(Collectors.joining(","));
  }

  /** Returns the endpoint as etcdctl prints it. */
  String endpoint() {
    return endpoint;
  }

  /** Runs a command to its end; it may fail. */
  CommandResult run(String... arguments) {
    return RunningCommand.run(command(arguments), Map.of(), "", TIMEOUT);
  }

  /** Runs a command that must succeed and returns its output. */
  String out(String... arguments) {
    return succeeded(run(arguments), arguments).out();
  }

  /** As {@link #out}, with standard input. */
  String outOf(String input, String... arguments) {
    return succeeded(RunningCommand.run(command(arguments), Map.of(), input, TIMEOUT), arguments)
        .out();
  }

  /** As {@link #run}, with standard input. */
  CommandResult runWith(String input, String... arguments) {
    return RunningCommand.run(command(arguments), Map.of(), input, TIMEOUT);
  }

  /** Starts a command that runs until it is closed. */
  RunningCommand start(String... arguments) {
    return RunningCommand.start(command(arguments), Map.of(), "");
  }

  /** As {@link #start}, with an input that stays open. */
  RunningCommand startOpen(String... arguments) {
    return RunningCommand.startOpen(command(arguments), Map.of());
  }

  private static CommandResult succeeded(CommandResult result, String... arguments) {
    if (result.exitCode() != 0) {
      throw new AssertionError("etcdctl " + String.join(" ", arguments) + " failed: " + result);
    }
    return result;
  }

  private List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(binary.toString());
    command.add("--endpoints=" + endpoint);
    command.add("--command-timeout=15s"); // The default of 5 s is too short on a busy machine.
    command.add("--dial-timeout=15s"); // Includes the login. The default is 2 s.
    command.addAll(List.of(arguments));
    return command;
  }
}
