package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.command.EndpointViews.Health;
import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Checks that each endpoint answers a linearizable read and reports no alarm. */
@Command(
    name = "health",
    description = "Checks the healthiness of endpoints specified in `--endpoints` flag.",
    customSynopsis = "ctl endpoint health [options]")
final class EndpointHealthCommand extends EndpointsCommand {
  private static final Bytes KEY = Bytes.of("health");

  EndpointHealthCommand(Context context) {
    super(context);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void run() {
    List<Client> clients = new ArrayList<>();
    try {
      List<CompletableFuture<Health>> checks = new ArrayList<>();
      for (String endpoint : endpoints()) {
        CompletableFuture<Health> check =
            call(
                endpoint,
                address -> {
                  Client client = context().connect(address);
                  clients.add(client);
                  return check(endpoint, client);
                });
        checks.add(
            check.exceptionally(e -> new Health(endpoint, Duration.ZERO, context().reason(e))));
      }
      show(checks.stream().map(CompletableFuture::join).toList());
    } finally {
      clients.forEach(Client::close);
    }
  }

  private CompletableFuture<Health> check(String endpoint, Client client) {
    long sentAt = context().console().nanos();
    return client
        .kv()
        .get(KEY)
        .handle((result, failure) -> health(endpoint, sentAt, failure))
        .thenCompose(health -> health.isHealthy() ? alarms(health, client) : done(health));
  }

  private Health health(String endpoint, long sentAt, @Nullable Throwable failure) {
    Duration took = Duration.ofNanos(context().console().nanos() - sentAt);
    String error = failure == null || isPermissionDenied(failure) ? "" : context().reason(failure);
    if (error.isEmpty()) {
      context().noteQuorum();
    }
    return new Health(endpoint, took, error);
  }

  /** A denied read proves health too: the member needs the cluster to deny it. */
  private static boolean isPermissionDenied(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof EtcdException e
        && e.error().equals(Optional.of(EtcdError.PERMISSION_DENIED));
  }

  private static CompletableFuture<Health> alarms(Health health, Client client) {
    return client
        .maintenance()
        .alarms()
        .handle((result, failure) -> {
          if (failure != null) {
            return new Health(health.endpoint(), health.took(), "Unable to fetch the alarm list");
          }
          return result.alarms().isEmpty()
              ? health
              : new Health(health.endpoint(), health.took(), text(result.alarms()));
        });
  }

  private static String text(List<Alarm> alarms) {
    return alarms.stream()
        .map(alarm -> AlarmView.word(alarm.kind()) + " ")
        .collect(Collectors.joining("", "Active Alarm(s): ", ""));
  }

  private static CompletableFuture<Health> done(Health health) {
    return CompletableFuture.completedFuture(health);
  }

  private void show(List<Health> healths) {
    if (context().options().form() == Form.SIMPLE) {
      for (Health health : healths) {
        if (health.isHealthy()) {
          context().printLine(health.line());
        } else { // "grep healthy" must not find this line.
          context().console().remark(health.line());
        }
      }
    } else {
      context().show(new EndpointViews.Healths(healths));
    }
    if (!healths.stream().allMatch(Health::isHealthy)) {
      throw new Failure(Failure.ERROR, "unhealthy cluster");
    }
  }
}
