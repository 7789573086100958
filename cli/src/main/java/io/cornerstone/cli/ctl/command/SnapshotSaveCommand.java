package io.cornerstone.cli.ctl.command;

import static java.util.Objects.requireNonNull;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.run.Progress;
import io.cornerstone.cli.ctl.text.ByteSize;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.SnapshotResult;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.protocol.EtcdError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;

@Command(
    name = "save",
    description = "Stores an etcd node backend snapshot to a given file.",
    customSynopsis = "ctl snapshot save <filename>")
final class SnapshotSaveCommand extends CtlCommand {
  private static final long LOOK_MILLIS = 200;
  private static final Set<EtcdError> REFUSALS_OF_USER =
      EnumSet.of(
          EtcdError.AUTH_FAILED,
          EtcdError.USER_EMPTY,
          EtcdError.INVALID_AUTH_TOKEN,
          EtcdError.PERMISSION_DENIED);

  SnapshotSaveCommand(Context context) {
    super(context);
  }

  @Override
  boolean hasTable() {
    return true; // Prints plain lines in every format.
  }

  @Override
  void run() {
    Path file = path(onlyWord("snapshot save expects one argument"));
    List<String> endpoints = context().options().endpoints();
    if (endpoints.size() == 1) {
      save(client(), endpoints.get(0), file);
    } else {
      saveFromOneOf(endpoints, file);
    }
  }

  /** Each endpoint has its own client, since a login at one cluster is not valid at another. */
  private void saveFromOneOf(List<String> endpoints, Path file) {
    Map<String, Client> clients = new HashMap<>();
    try {
      Map<String, CompletableFuture<StatusResult>> requests = new LinkedHashMap<>();
      for (String endpoint : new LinkedHashSet<>(endpoints)) {
        Client client = context().connect(endpoint);
        clients.put(endpoint, client);
        requests.put(endpoint, client.maintenance().status(address(endpoint)));
      }
      SnapshotSource source = SnapshotSource.choose(answers(requests));
      context().console().remark("Taking the snapshot from " + source.description());
      save(requireNonNull(clients.get(source.endpoint())), source.endpoint(), file);
    } finally {
      clients.values().forEach(Client::close);
    }
  }

  /** Waits for all statuses, and reports each endpoint that cannot be the source. */
  private List<SnapshotSource> answers(Map<String, CompletableFuture<StatusResult>> requests) {
    List<SnapshotSource> answers = new ArrayList<>();
    requests.forEach((endpoint, request) -> {
      try {
        SnapshotSource answer = new SnapshotSource(endpoint, request.join());
        answers.add(answer);
        if (!answer.hasLeader()) {
          reportSkipped(endpoint, "it has no leader");
        }
      } catch (CompletionException e) {
        String reason = context().reason(e);
        if (refusesUser(e)) {
          throw new Failure(Failure.ERROR, "endpoint " + endpoint + ": " + reason);
        }
        reportSkipped(endpoint, reason);
      }
    });
    return answers;
  }

  /** Members share their users, so an endpoint that accepts this one may be of another cluster. */
  private static boolean refusesUser(CompletionException failure) {
    return failure.getCause() instanceof EtcdException refusal
        && refusal.error().filter(REFUSALS_OF_USER::contains).isPresent();
  }

  private void reportSkipped(String endpoint, String reason) {
    context().console().remark("Skipping endpoint %s (%s)".formatted(endpoint, reason));
  }

  private String address(String endpoint) {
    return context().options().withScheme(endpoint);
  }

  private void save(Client client, String endpoint, Path file) {
    String address = address(endpoint);
    Maintenance maintenance = client.maintenance();
    long expected = await(maintenance.status(address)).storage().sizeBytes();
    CompletableFuture<SnapshotResult> saving = maintenance.snapshot(address, file);
    try (Progress progress = new Progress(context().console(), "saving")) {
      while (!isDone(saving)) {
        long written = size(file.resolveSibling(file.getFileName() + ".part"));
        progress.show(written, expected, ByteSize.of(written));
      }
    }
    await(saving);
    context().printLine("Snapshot saved at " + file);
  }

  /** Waits for a short time and returns whether the work has ended. */
  private static boolean isDone(CompletableFuture<?> work) {
    try {
      work.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      return true; // The caller reports the failure when it awaits the result.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      return 0; // Not created yet, or already renamed.
    }
  }

  private static Path path(String text) {
    try {
      return FileNames.printablePath(text);
    } catch (InvalidPathException e) {
      throw Failure.arguments("\"" + text + "\" is not a path: " + e.getReason());
    }
  }
}
