package io.cornerstone.server.http;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonSyntaxException;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.MalformedJsonException;
import io.cornerstone.server.env.MemoryBudget;
import java.io.IOException;
import java.io.StringReader;

/**
 * Reads standard JSON of limited depth and size, also with the older Gson that gRPC 1.63 brings,
 * which can win over ours in a build. Gson has a strict mode since 2.11, and limits the depth since
 * 2.12.
 */
final class StrictJsonReader extends JsonReader {
  private static final int DEPTH_MAX = 255;

  /** A value takes up to 500 bytes while it is parsed, so a request gets a quarter of the heap. */
  private static final long VALUES_MAX = MemoryBudget.HEAP_BYTES / 2000;

  /** Unlike {@code JsonParser}, the adapter never makes a reader lenient. */
  private static final TypeAdapter<JsonElement> TREE = new Gson().getAdapter(JsonElement.class);

  private static final boolean HAS_STRICT_MODE = hasStrictMode();

  private int depth;
  private long values;

  private StrictJsonReader(String json) {
    super(new StringReader(json));
  }

  /**
   * Returns the first value of a text.
   *
   * @throws JsonSyntaxException with the position of the error
   * @throws TooManyValuesException if the tree would be too large for the heap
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

  @Override
  public String nextString() throws IOException { // The adapter reads numbers as strings too.
    count();
    return super.nextString();
  }

  @Override
  public boolean nextBoolean() throws IOException {
    count();
    return super.nextBoolean();
  }

  @Override
  public void nextNull() throws IOException {
    count();
    super.nextNull();
  }

  private void count() {
    if (++values > VALUES_MAX) {
      throw new TooManyValuesException();
    }
  }

  private void descend() throws MalformedJsonException {
    count();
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

  /** Has a message for the caller. */
  static final class TooManyValuesException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooManyValuesException() {
      super(
          "the request has more than %s values; that limit grows with the server's heap"
              .formatted(VALUES_MAX));
    }
  }
}
