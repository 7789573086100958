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
import java.util.regex.Pattern;

/**
 * Rejects JSON that protobuf's parser accepts by accident: a list with one element for a field that
 * is not repeated, and half of a surrogate pair, which would be stored as a question mark. Also
 * rejects numbers that take that parser more time than their length.
 */
final class JsonShape {
  private static final int NUMBER_CHARS_MAX = 100;
  private static final Pattern LONG_EXPONENT = Pattern.compile("[eE][-+]?\\p{Nd}{4}");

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
    switch (field.getJavaType()) {
      case MESSAGE -> check(value, field.getMessageType());
      case STRING -> checkString(textOf(value), field);
      case INT, LONG, FLOAT, DOUBLE, ENUM -> checkNumber(textOf(value), field);
      case BOOLEAN, BYTE_STRING -> {}
    }
  }

  private static String textOf(JsonElement value) {
    return value.isJsonPrimitive() ? value.getAsString() : "";
  }

  private static void checkString(String text, FieldDescriptor field)
      throws InvalidProtocolBufferException {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new InvalidProtocolBufferException(field.getName() + " is not valid Unicode");
    }
  }

  private static void checkNumber(String text, FieldDescriptor field)
      throws InvalidProtocolBufferException {
    if (text.length() > NUMBER_CHARS_MAX) {
      throw new InvalidProtocolBufferException(
          field.getName() + " is a number of more than " + NUMBER_CHARS_MAX + " characters");
    }
    if (LONG_EXPONENT.matcher(text).find()) {
      throw new InvalidProtocolBufferException(
          field.getName() + " is a number with an exponent of more than 3 digits");
    }
  }
}
