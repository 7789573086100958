package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEvent;
import java.util.List;

/**
 * Events of one response, or the end of a watch.
 *
 * @param compactRevision compact revision of the store, if the watch ended because of it
 * @param isCanceled whether the watch has ended
 */
record WatchView(Header header, List<WatchEvent> events, long compactRevision, boolean isCanceled)
    implements View {
  @Override
  public void simple(Text text) {
    for (WatchEvent event : events) {
      text.line(type(event));
      event.prevKv().ifPresent(text::kv);
      text.kv(kv(event));
    }
  }

  @Override
  public String json() {
    List<Json> all = events.stream().map(WatchView::json).toList();
    return new Json()
        .put("Header", Json.of(header).toString())
        .put("Events", all.isEmpty() ? isCanceled ? "[]" : "null" : Json.array(all))
        .put("CompactRevision", Long.toString(compactRevision))
        .put("Canceled", Boolean.toString(isCanceled))
        .put("Created", "false")
        .toString();
  }

  private static Json json(WatchEvent event) {
    Json json =
        new Json()
            .add("type", event instanceof WatchEvent.Delete ? 1 : 0)
            .add("kv", Json.of(kv(event)));
    return event.prevKv().map(kv -> json.add("prev_kv", Json.of(kv))).orElse(json);
  }

  @Override
  public void fields(Fields fields) {
    fields.header(header);
    for (WatchEvent event : events) {
      fields.add("Type", type(event));
      event.prevKv().ifPresent(kv -> fields.kv("Prev", kv));
      fields.kv("", kv(event));
    }
  }

  /** Returns {@code PUT} or {@code DELETE}. */
  static String type(WatchEvent event) {
    return switch (event) {
      case WatchEvent.Put _ -> "PUT";
      case WatchEvent.Delete _ -> "DELETE";
    };
  }

  /** Returns the new version of a key; for a deletion, only the key and the revision are set. */
  static KeyValue kv(WatchEvent event) {
    return switch (event) {
      case WatchEvent.Put put -> put.kv();
      case WatchEvent.Delete _ ->
          new KeyValue(event.key(), Bytes.EMPTY, 0, event.modRevision(), 0, LeaseId.NONE);
    };
  }
}
