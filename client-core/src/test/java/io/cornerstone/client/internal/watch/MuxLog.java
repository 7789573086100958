package io.cornerstone.client.internal.watch;

import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import java.util.ArrayList;
import java.util.List;

/** Records the output of a multiplexer as text. */
final class MuxLog implements WatchMux.Output {

  /** Changes of connections, which are not part of the lines. */
  final List<String> connections = new ArrayList<>();

  final List<WatchEnd> ends = new ArrayList<>();

  private final List<String> lines = new ArrayList<>();

  /** The lines since the last call. */
  List<String> take() {
    List<String> taken = List.copyOf(lines);
    lines.clear();
    return taken;
  }

  @Override
  public void send(WatchRequest request) {
    if (request.hasCancelRequest()) {
      lines.add("cancel " + request.getCancelRequest().getWatchId());
    } else {
      WatchCreateRequest create = request.getCreateRequest();
      lines.add(
          "create %d %s from %d%s"
              .formatted(
                  create.getWatchId(),
                  create.getKey().toStringUtf8(),
                  create.getStartRevision(),
                  create.getFragment() ? " in fragments" : ""));
    }
  }

  @Override
  public void created(long watcher, long revision) {
    lines.add("w%d created at %d".formatted(watcher, revision));
  }

  @Override
  public void events(long watcher, ResponseHeader header, List<Event> events) {
    List<Long> revisions = events.stream().map(event -> event.getKv().getModRevision()).toList();
    lines.add("w%d events %s".formatted(watcher, revisions));
  }

  @Override
  public void progress(long watcher, long revision) {
    lines.add("w%d progress %d".formatted(watcher, revision));
  }

  @Override
  public void connectionChanged(long watcher, boolean isConnected) {
    connections.add("w%d %s".formatted(watcher, isConnected));
  }

  @Override
  public void ended(long watcher, WatchEnd end) {
    ends.add(end);
    lines.add("w%d %s".formatted(watcher, end));
  }

  @Override
  public void postponed(long watcher) {
    lines.add("w%d postponed".formatted(watcher));
  }

  @Override
  public void restart(String reason) {
    lines.add("restart");
  }
}
