package io.cornerstone.testkit.simulation.internal.etcd;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.io.IOException;

/** The differences of one watch stream. The member knows watcher n as n + 1, since 0 is no id. */
final class Watches implements Rewrite {
  private final Imitation imitation;
  private final boolean choosesIds;
  private long created;

  Watches(Imitation imitation) {
    this.imitation = imitation;
    this.choosesIds = imitation.shows(Difference.WATCH_IDS_OF_THE_SERVER);
  }

  @Override
  public byte[] request(byte[] message) throws IOException {
    final WatchRequest.Builder request = WatchRequest.parseFrom(message).toBuilder();
    if (choosesIds && request.hasCreateRequest()) {
      request.getCreateRequestBuilder().setWatchId(++created);
    } else if (choosesIds && request.hasCancelRequest()) {
      request.getCancelRequestBuilder().setWatchId(request.getCancelRequest().getWatchId() + 1);
    }
    return request.build().toByteArray();
  }

  @Override
  public byte[] response(byte[] message) throws IOException {
    final WatchResponse.Builder response = WatchResponse.parseFrom(message).toBuilder();
    if (choosesIds && response.getWatchId() > 0) {
      response.setWatchId(response.getWatchId() - 1);
    }
    if (imitation.shows(Difference.MISSING_PREVIOUS_VALUES) && imitation.random().nextInt(4) == 0) {
      response.getEventsBuilderList().forEach(Event.Builder::clearPrevKv);
    }
    return response.build().toByteArray();
  }
}
