package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.text.GoQuote;
import io.cornerstone.client.Header;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.protocol.EtcdError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Prints the events of a watcher and, if there is a command, runs it for each event. */
final class WatchPrinter implements WatchListener {
  private final Context context;
  private final List<String> command;
  private final CompletableFuture<Integer> commandFailed = new CompletableFuture<>();

  /**
   * @param command command to run for each event; empty for none
   */
  WatchPrinter(Context context, List<String> command) {
    this.context = context;
    this.command = command;
  }

  /** Returns a future that completes with the exit code of {@code ctl} when a command fails. */
  CompletableFuture<Integer> commandFailed() {
    return commandFailed;
  }

  @Override
  public void onEvents(WatchBatch batch) {
    context.show(new WatchView(batch.header(), batch.events(), 0, false));
    if (command.isEmpty() || context.console().outputClosed().isDone()) {
      return;
    }
    for (WatchEvent event : batch.events()) {
      if (!commandFailed.isDone()) {
        runCommand(batch.header(), event);
      }
    }
  }

  private void runCommand(Header header, WatchEvent event) {
    KeyValue kv = WatchView.kv(event);
    Map<String, String> variables =
        Map.of(
            "ETCD_WATCH_REVISION", Long.toString(header.revision()),
            "ETCD_WATCH_EVENT_TYPE", GoQuote.of(WatchView.type(event)),
            "ETCD_WATCH_KEY", GoQuote.of(kv.key()),
            "ETCD_WATCH_VALUE", GoQuote.of(kv.value()));
    try {
      int exitCode = context.console().run(command, variables);
      if (exitCode != 0) {
        fail("exit status " + exitCode);
      }
    } catch (IOException e) {
      fail(String.valueOf(e.getMessage()));
    }
  }

  private void fail(String reason) {
    String words = command.stream().map(GoQuote::of).collect(Collectors.joining(" ", "[", "]"));
    context.console().remark("command " + words + " error (" + reason + ")");
    commandFailed.complete(1);
  }

  @Override
  public void onProgress(long revision) {
    context.printLine("progress notify: " + revision);
  }

  @Override
  public void onClosed(WatchEnd end) {
    switch (end) {
      case WatchEnd.Compacted(_, long compactRevision) -> {
        tell(EtcdError.COMPACTED.message());
        context.show(new WatchView(Header.NONE, List.of(), compactRevision, true));
      }
      case WatchEnd.Refused(String reason, _) -> {
        tell(reason);
        context.show(new WatchView(Header.NONE, List.of(), 0, true));
      }
      case WatchEnd.Closed _ -> {}
    }
  }

  private void tell(String reason) {
    context.console().remark("watch was canceled (" + reason + ")");
  }
}
