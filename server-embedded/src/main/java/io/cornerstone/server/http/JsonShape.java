package io.cornerstone.server.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Rejects JSON that protobuf's parser accepts by accident: a list with one element for a field that
 * is not repeated, and half of a surrogate pair, which would be stored as a question mark.
 */
final class JsonShape {
  private JsonShape() {}

  /**
   * @throws InvalidProtocolBufferException if a value has the wrong shape; the message names the
   *     field
   */
  static void check(JsonElement value, Descriptor type) throws InvalidProtocolBufferException {
    if (!(value instanceof JsonObject object)) {
      return; // The protobuf parser reports this error.
    }
    Map<String, FieldDescriptor> fields = new HashMap<>();
    for (FieldDescriptor field : type.getFields()) {
      fields.put(field.getName(), field);
      fields.put(field.getJsonName(), field);
    }
    for (Map.Entry<String, JsonElement> entry : object.entrySet()) {
      FieldDescriptor field = fields.get(entry.getKey());
      if (field != null) {
        check(entry.getValue(), field);
      }
    }
  }

  private static void check(JsonElement value, FieldDescriptor field)
      throws InvalidProtocolBufferException {
    if (value instanceof JsonArray array) {
      if (!field.isRepeated()) {
        throw new InvalidProtocolBufferException(field.getName() + " is not a list");
      }
      for (JsonElement element : array) {
        if (element.isJsonArray()) {
          throw new InvalidProtocolBufferException(field.getName() + " is not a list of lists");
        }
        checkElement(element, field);
      }
    } else {
      checkElement(value, field);
    }
  }

  private static void checkElement(JsonElement value, FieldDescriptor field)
      throws InvalidProtocolBufferException {
    if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      check(value, field.getMessageType());
    } else if (field.getJavaType() == FieldDescriptor.JavaType.STRING
        && value.isJsonPrimitive()
        && !StandardCharsets.UTF_8.newEncoder().canEncode(value.getAsString())) {
      throw new InvalidProtocolBufferException(field.getName() + " is not valid Unicode");
    }
  }
}
