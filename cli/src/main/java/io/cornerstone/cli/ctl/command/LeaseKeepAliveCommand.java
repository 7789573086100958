package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.lease.KeepAliveResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.EtcdError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Renews a lease once, or at every third of its TTL until it is gone. */
@Command(
    name = "keep-alive",
    description = "Keeps leases alive (renew).",
    customSynopsis = "ctl lease keep-alive [options] <leaseID>")
final class LeaseKeepAliveCommand extends CtlCommand {
  @Option(names = "--once", description = "Renew the lease once and exit.")
  private boolean once;

  LeaseKeepAliveCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    LeaseId lease =
        Numbers.lease(
            onlyWord("lease keep-alive command needs lease ID as argument"), "lease ID arg");
    KeepAliveResult result = keep(lease);
    if (once && !result.exists()) {
      throw new Failure(Failure.BAD_CONNECTION, EtcdError.LEASE_NOT_FOUND.message());
    }
    while (result.exists()) {
      context().show(new LeaseViews.KeptAlive(result));
      if (once) {
        return;
      }
      context().endIfOutputClosed();
      pause(Math.max(1, result.ttl().orElseThrow().toMillis() / 3));
      result = keep(lease);
    }
    context().printLine("lease %016x expired or revoked.".formatted(lease.value()));
  }

  private KeepAliveResult keep(LeaseId lease) {
    return await(client().leases().keepAliveOnce(lease));
  }

  private static void pause(long millis) {
    new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS).join();
  }
}
