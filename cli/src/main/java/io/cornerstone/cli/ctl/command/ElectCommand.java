package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.election.CampaignResult;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.election.LeaderResult;
import io.cornerstone.client.kv.GetResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Campaigns in an election, or only observes it with {@code -l}. */
@Command(
    name = "elect",
    description = "Observes and participates in leader election.",
    customSynopsis = "ctl elect [options] <election-name> [proposal]")
final class ElectCommand extends CtlCommand {
  private static final Duration TTL = Duration.ofSeconds(60);

  @Option(
      names = {"-l", "--listen"},
      description = "Only print the leader and each new one.")
  private boolean listen;

  ElectCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    List<String> words = words();
    if (words.isEmpty() || words.size() > 2) {
      throw Failure.arguments(
          "elect takes one election name argument and an optional proposal argument");
    }
    if (!listen && words.size() == 1) {
      throw Failure.arguments("no proposal argument but -l not set");
    }
    Bytes name = Bytes.of(words.get(0));
    if (listen) {
      observe(name);
    } else {
      campaign(name, Bytes.of(words.get(1)));
    }
  }

  private void campaign(Bytes name, Bytes value) {
    ElectionService service = client().electionService().withTimeout(Holding.PATIENCE);
    try (Holding holding = Holding.of(context(), TTL)) {
      CampaignResult won = holding.awaitTurn(() -> service.campaign(name, holding.lease(), value));
      context().show(new KvViews.Got(await(client().kv().get(won.leader().key()))));
      holding.awaitStop();
    }
  }

  /** Prints each leader until the command is stopped; opens a lost stream again. */
  private void observe(Bytes name) {
    CompletableFuture<Void> stopRequest = context().console().stopRequest();
    ElectionService service = client().electionService();
    while (!stopRequest.isDone()) {
      CompletableFuture<Void> observed = service.observe(name, this::show);
      CompletableFuture<?> lost =
          observed.handle((nothing, failure) -> failure).thenCompose(this::pause);
      CompletableFuture.anyOf(lost, stopRequest, context().console().outputClosed()).join();
      observed.cancel(true);
      context().endIfOutputClosed();
    }
  }

  private CompletableFuture<Void> pause(Throwable failure) {
    context().debug(failure);
    return new CompletableFuture<Void>().completeOnTimeout(null, 500, TimeUnit.MILLISECONDS);
  }

  private void show(LeaderResult leader) {
    context().show(new KvViews.Got(new GetResult(leader.header(), List.of(leader.kv()), false, 1)));
  }
}
