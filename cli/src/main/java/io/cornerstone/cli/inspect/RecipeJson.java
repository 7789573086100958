package io.cornerstone.cli.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The JSON of the records. What is not known is left out. Times are ISO 8601 in UTC, and sessions
 * are hexadecimal. Bytes are text under their name, or else hexadecimal under {@code <name>Hex}.
 */
public final class RecipeJson {
  private RecipeJson() {}

  public static <T> JsonObject of(Page<T> page, Function<T, JsonObject> item) {
    JsonObject json = new JsonObject();
    json.add("items", array(page.items(), item));
    page.next().ifPresent(next -> json.addProperty("next", next));
    json.add("skipped", array(page.skipped(), RecipeJson::range));
    if (!page.tooLong().isEmpty()) {
      JsonArray names = new JsonArray();
      page.tooLong().forEach(names::add);
      json.add("tooLong", names);
    }
    return json;
  }

  private static JsonObject range(KeyRange range) {
    JsonObject json = new JsonObject();
    addBytes(json, "from", range.key());
    addBytes(json, "until", range.rangeEnd());
    return json;
  }

  /** With all participants. */
  public static JsonObject of(Recipe recipe) {
    return of(recipe, Integer.MAX_VALUE);
  }

  /** With the first participants only. The counts cover all. */
  public static JsonObject of(Recipe recipe, int participantsMax) {
    JsonObject json = head(recipe.id(), recipe.kinds());
    json.addProperty("revision", recipe.revision());
    json.addProperty("complete", recipe.isComplete());
    json.addProperty("needsAttention", recipe.needsAttention());
    if (recipe instanceof Recipe.Line line && line.permits() > 0) {
      json.addProperty("permits", line.permits());
    }
    if (recipe instanceof Recipe.Queue queue) {
      json.addProperty("waiting", queue.waiting());
      json.addProperty("inFlight", queue.inFlight());
      json.addProperty("delayed", queue.delayed());
      json.addProperty("dead", queue.dead());
      json.addProperty("lacksConsumer", queue.lacksConsumer());
      queue.nextRetry().ifPresent(retry -> json.add("nextRetry", retry(retry)));
      queue.oldest().ifPresent(item -> json.add("oldest", item(item)));
    }
    WorkJson.addTo(json, recipe);
    Progress progress = recipe.progress();
    addTime(json, "waitingSince", progress.waitingSince());
    if (!progress.problems().isEmpty()) {
      json.add("problems", array(progress.problems(), RecipeJson::problem));
    }
    List<Participant> all = recipe.participants();
    json.addProperty("holderCount", recipe.holders().size());
    json.addProperty("waiterCount", recipe.waiters().size());
    json.addProperty("participantCount", all.size());
    List<Participant> first = all.stream().limit(participantsMax).toList();
    json.add("participants", array(first, one -> participant(one, progress)));
    return json;
  }

  private static JsonObject participant(Participant one, Progress progress) {
    JsonObject json = of(one);
    addTime(json, "itemDueAt", progress.dueAt(one));
    return json;
  }

  private static JsonObject problem(WorkProblem problem) {
    JsonObject json = new JsonObject();
    json.addProperty("state", Phrases.of(problem.kind()));
    addTime(json, "since", problem.since());
    json.add("items", array(problem.items(), JsonPrimitive::new));
    json.add("instances", array(problem.instances(), JsonPrimitive::new));
    json.addProperty("brief", problem.brief());
    json.addProperty("explanation", problem.explanation());
    return json;
  }

  /** {@code kind} is the likeliest; {@code possibleKinds} is there if the keys do not tell. */
  private static JsonObject head(RecipeId id, List<RecipeKind> kinds) {
    JsonObject json = new JsonObject();
    json.addProperty("name", id.name());
    addText(json, "keyPrefix", id.keyPrefix());
    json.addProperty("shape", id.shape().label());
    json.addProperty("kind", kinds.get(0).label());
    if (kinds.size() > 1) {
      json.add("possibleKinds", array(kinds, kind -> new JsonPrimitive(kind.label())));
    }
    return json;
  }

  public static JsonObject of(Participant one) {
    JsonObject json = new JsonObject();
    json.addProperty("role", one.role().name().toLowerCase(Locale.ROOT));
    addText(json, "mode", one.mode());
    addText(json, "session", one.session().isNone() ? "" : one.session().hex());
    json.addProperty("token", one.token());
    json.addProperty("permits", one.permits());
    addBytes(json, "key", one.key().key());
    addBytes(json, "value", one.key().value());
    one.identity().ifPresent(identity -> json.add("identity", identity(identity)));
    addText(json, "instance", one.instanceName().orElse(""));
    addTime(json, "requestedAt", one.requestedAt());
    addTime(json, "heldSince", one.heldSince());
    addTime(json, "heldAtLeastSince", one.heldAtLeastSince());
    addTime(json, "itemPutAt", one.itemId().flatMap(ItemIds::putTime));
    addText(json, "timer", one.itemId().flatMap(TimerKeys::keyOf).orElse(""));
    one.releaseRequest()
        .ifPresent(request -> {
          JsonObject asked = new JsonObject();
          asked.addProperty("reason", request.reason());
          asked.addProperty("graceMillis", request.grace().toMillis());
          asked.addProperty("forced", one.isForced());
          json.add("releaseRequest", asked);
        });
    return json;
  }

  private static JsonObject identity(Identity identity) {
    JsonObject json = new JsonObject();
    json.addProperty("name", ProcessNames.of(identity));
    addText(json, "application", identity.application());
    addText(json, "instance", identity.instance());
    addText(json, "host", identity.host());
    json.addProperty("process", identity.process());
    json.addProperty("startedAt", identity.started().toString());
    return json;
  }

  public static JsonObject of(SessionView session) {
    JsonObject json = new JsonObject();
    json.addProperty("session", session.lease().hex());
    session.identity().ifPresent(identity -> json.add("identity", identity(identity)));
    addText(json, "instance", session.instanceName().orElse(""));
    json.addProperty("ttlSeconds", session.ttl().toSeconds());
    json.addProperty("remainingSeconds", session.remaining().toSeconds());
    json.addProperty("complete", session.isComplete());
    json.add("places", array(session.places(), RecipeJson::place));
    return json;
  }

  private static JsonObject place(SessionView.Place place) {
    JsonObject json = head(place.recipe(), place.kinds());
    json.add("participant", of(place.participant()));
    return json;
  }

  /** In items per second. */
  public static JsonObject of(QueueRates.Rates rates) {
    JsonObject json = new JsonObject();
    json.addProperty("put", rates.put());
    json.addProperty("done", rates.done());
    json.addProperty("dead", rates.dead());
    json.addProperty("windowMillis", rates.window().toMillis());
    return json;
  }

  public static JsonObject of(DeadItem letter) {
    JsonObject json = item(letter.item());
    addBytes(json, "payload", letter.payload());
    json.addProperty("payloadBytes", letter.payloadBytes());
    json.addProperty("cause", letter.cause());
    letter.failure().ifPresent(failure -> json.add("lastFailure", failure(failure)));
    return json;
  }

  private static JsonObject retry(Recipe.Retry retry) {
    JsonObject json = new JsonObject();
    json.addProperty("dueAt", retry.dueAt().toString());
    json.add("lastFailure", failure(retry.failure()));
    return json;
  }

  static JsonObject failure(StoredFailure failure) {
    JsonObject json = new JsonObject();
    json.addProperty("error", failure.error());
    json.addProperty("time", failure.time().toString());
    addText(json, "worker", failure.worker());
    json.addProperty("delivery", failure.delivery());
    return json;
  }

  private static JsonObject item(Recipe.Item item) {
    JsonObject json = new JsonObject();
    json.addProperty("id", item.id());
    json.addProperty("deliveries", item.deliveries());
    addTime(json, "putAt", item.putAt());
    return json;
  }

  public static JsonObject of(Timeline.HandOver handOver) {
    JsonObject json = new JsonObject();
    json.addProperty("revision", handOver.revision());
    json.addProperty("observedAt", handOver.observedAt().toString());
    json.add("ended", array(handOver.ended(), RecipeJson::of));
    json.add("began", array(handOver.began(), RecipeJson::of));
    return json;
  }

  static <T> JsonArray array(List<T> items, Function<T, ? extends JsonElement> item) {
    JsonArray array = new JsonArray();
    items.forEach(one -> array.add(item.apply(one)));
    return array;
  }

  static void addText(JsonObject json, String name, String text) {
    if (!text.isEmpty()) {
      json.addProperty(name, text);
    }
  }

  static void addTime(JsonObject json, String name, Optional<Instant> time) {
    time.ifPresent(instant -> json.addProperty(name, instant.toString()));
  }

  static void addBytes(JsonObject json, String name, Bytes bytes) {
    String text = bytes.utf8();
    if (Bytes.of(text).equals(bytes)) {
      json.addProperty(name, text);
    } else {
      json.addProperty(name + "Hex", bytes.hex());
    }
  }
}
