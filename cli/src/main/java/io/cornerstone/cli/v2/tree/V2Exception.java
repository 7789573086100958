package io.cornerstone.cli.v2.tree;

import com.google.gson.JsonObject;

/** A refused request. The message is the {@code cause} of the response. */
public final class V2Exception extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final V2Error error;
  private final long index;

  /** Creates an error that does not depend on the content of the tree. */
  public V2Exception(V2Error error, String cause) {
    this(error, cause, 0);
  }

  /** Creates an error that was found in the tree at this index. */
  public V2Exception(V2Error error, String cause, long index) {
    super(cause, null, false, false);
    this.error = error;
    this.index = index;
  }

  public V2Error error() {
    return error;
  }

  public long index() {
    return index;
  }

  public JsonObject json() {
    JsonObject json = new JsonObject();
    json.addProperty("errorCode", error.code());
    json.addProperty("message", error.message());
    if (!"".equals(getMessage())) {
      json.addProperty("cause", getMessage());
    }
    json.addProperty("index", index);
    return json;
  }
}
