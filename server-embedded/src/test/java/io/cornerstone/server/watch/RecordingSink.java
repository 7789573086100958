package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** A client that records its responses and can simulate being slow. */
final class RecordingSink implements WatchSink {
  private final List<WatchResponse> responses = new ArrayList<>();
  private int taken;
  private boolean ready = true;
  private int requestsDone;
  private final List<Runnable> senders = new ArrayList<>();
  private boolean isSenderDelayed;

  @Override
  public void send(WatchResponse response) {
    responses.add(response);
  }

  @Override
  public boolean isReady() {
    return ready;
  }

  @Override
  public void requestDone() {
    requestsDone++;
  }

  @Override
  public void runSender(Runnable sender) {
    if (isSenderDelayed) {
      senders.add(sender);
    } else {
      sender.run();
    }
  }

  void delaySender() {
    isSenderDelayed = true;
  }

  void resumeSender() {
    isSenderDelayed = false;
    senders.forEach(Runnable::run);
    senders.clear();
  }

  void setReady(boolean ready) {
    this.ready = ready;
  }

  int requestsDone() {
    return requestsDone;
  }

  List<WatchResponse> all() {
    return responses;
  }

  /** Responses since the last call. */
  List<WatchResponse> take() {
    List<WatchResponse> fresh = List.copyOf(responses.subList(taken, responses.size()));
    taken = responses.size();
    return fresh;
  }

  /** Responses since the last call, formatted as one line each. */
  List<String> takeText() {
    return take().stream().map(RecordingSink::text).toList();
  }

  static String text(WatchResponse response) {
    StringBuilder text = new StringBuilder();
    text.append('#').append(response.getWatchId());
    text.append('@').append(response.getHeader().getRevision());
    text.append(response.getCreated() ? " created" : "");
    text.append(response.getCanceled() ? " canceled" : "");
    text.append(
        response.getCompactRevision() == 0 ? "" : " compacted=" + response.getCompactRevision());
    text.append(
        response.getCancelReason().isEmpty() ? "" : " (" + response.getCancelReason() + ")");
    text.append(response.getFragment() ? " fragment" : "");
    response.getEventsList().forEach(event -> text.append(' ').append(text(event)));
    return text.toString();
  }

  private static String text(Event event) {
    String key = event.getKv().getKey().toStringUtf8();
    String before = event.hasPrevKv() ? "<" + event.getPrevKv().getValue().toStringUtf8() : "";
    String change =
        event.getType() == Event.EventType.DELETE
            ? "-" + key
            : key + "=" + event.getKv().getValue().toStringUtf8();
    return change + before + "/" + event.getKv().getModRevision();
  }
}
