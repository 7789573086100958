package io.cornerstone.server.http;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonSyntaxException;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.MalformedJsonException;
import java.io.IOException;
import java.io.StringReader;

/**
 * Reads standard JSON of limited depth, also with the older Gson that a framework may choose. Gson
 * has a strict mode since 2.11, and limits the depth since 2.12.
 */
final class StrictJsonReader extends JsonReader {
  private static final int DEPTH_MAX = 255;

  /** Unlike {@code JsonParser}, the adapter never makes a reader lenient. */
  private static final TypeAdapter<JsonElement> TREE = new Gson().getAdapter(JsonElement.class);

  private static final boolean HAS_STRICT_MODE = hasStrictMode();

  private int depth;

  private StrictJsonReader(String json) {
    super(new StringReader(json));
  }

  /**
   * Returns the first value of a text.
   *
   * @throws JsonSyntaxException with the position of the error
   */
  static JsonElement parse(String json) {
    JsonReader reader = new StrictJsonReader(json);
    if (HAS_STRICT_MODE) { // Otherwise a few more inputs pass, such as TRUE or a tab in a string.
      reader.setStrictness(Strictness.STRICT);
    }
    try {
      return TREE.read(reader);
    } catch (IOException e) {
      throw new JsonSyntaxException(e);
    }
  }

  @Override
  public void beginArray() throws IOException {
    super.beginArray();
    descend();
  }

  @Override
  public void beginObject() throws IOException {
    super.beginObject();
    descend();
  }

  @Override
  public void endArray() throws IOException {
    super.endArray();
    depth--;
  }

  @Override
  public void endObject() throws IOException {
    super.endObject();
    depth--;
  }

  private void descend() throws MalformedJsonException {
    if (++depth > DEPTH_MAX) {
      throw new MalformedJsonException("nested too deeply: " + this);
    }
  }

  private static boolean hasStrictMode() {
    try {
      return Strictness.values().length > 0;
    } catch (NoClassDefFoundError e) {
      return false;
    }
  }
}
