package io.cornerstone.client.json;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonIOException;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets Gson read {@linkplain JavaTimes all forms of times}. The adapters of the original Gson come
 * first, and also write, so processes without this class can read the result. Gson before 2.14 has
 * no such adapters, and then writes ISO text.
 */
record GsonTimes(Gson original) implements TypeAdapterFactory {
  static Gson addTo(Gson gson) {
    return gson.newBuilder().registerTypeAdapterFactory(new GsonTimes(gson)).create();
  }

  @Override
  @SuppressWarnings("unchecked") // The adapter is for the token's class, or for its only parent.
  public <T> @Nullable TypeAdapter<T> create(Gson gson, TypeToken<T> token) {
    Class<?> raw = token.getRawType();
    // Gson also asks for the hidden class of zones such as Europe/Berlin.
    Class<?> type =
        ZoneId.class.isAssignableFrom(raw) && raw != ZoneOffset.class ? ZoneId.class : raw;
    return JavaTimes.types().contains(type) ? (TypeAdapter<T>) adapterOf(type) : null;
  }

  private <T> TypeAdapter<T> adapterOf(Class<T> type) {
    TypeAdapter<T> own;
    try {
      own = original.getAdapter(type);
    } catch (JsonIOException inaccessible) {
      own = null;
    }
    return new Adapter<>(type, own, original.getAdapter(JsonElement.class));
  }

  private static final class Adapter<T> extends TypeAdapter<T> {
    private final Class<T> type;
    private final @Nullable TypeAdapter<T> own;
    private final TypeAdapter<JsonElement> elements;

    Adapter(Class<T> type, @Nullable TypeAdapter<T> own, TypeAdapter<JsonElement> elements) {
      this.type = type;
      this.own = own;
      this.elements = elements;
    }

    @Override
    public void write(JsonWriter out, @Nullable T value) throws IOException {
      // Reflection finds no fields in the abstract ZoneId, and would write an empty object.
      if (own != null && !(value instanceof ZoneId && own.toJson(value).equals("{}"))) {
        own.write(out, value);
      } else {
        out.value(value == null ? null : value.toString());
      }
    }

    @Override
    public @Nullable T read(JsonReader in) throws IOException {
      JsonElement json = elements.read(in);
      try {
        T value = own == null ? null : own.fromJsonTree(json);
        // Gson reads an unknown constant, such as the number of a month, as null.
        if (value != null || (own != null && !type.isEnum())) {
          return value;
        }
      } catch (RuntimeException otherForm) {
        // JavaTimes names the problem if the value has no known form.
      }
      return json.isJsonNull() ? null : JavaTimes.read(type, plain(json));
    }
  }

  private static Object plain(JsonElement json) {
    if (json.isJsonArray()) {
      return json.getAsJsonArray().asList().stream().map(GsonTimes::plain).toList();
    }
    if (json.isJsonObject()) {
      Map<String, Object> fields = new HashMap<>();
      json.getAsJsonObject()
          .asMap()
          .forEach((name, value) -> {
            if (!value.isJsonNull()) {
              fields.put(name, plain(value));
            }
          });
      return fields;
    }
    return json instanceof JsonPrimitive value && value.isNumber()
        ? value.getAsNumber()
        : json.getAsString();
  }
}
