package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the JSON of a request. An error names the position or the field; the messages of the
 * libraries are written for Java programmers, and quote values, which may be passwords.
 */
final class JsonRequest {
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
  private static final Pattern POSITION = Pattern.compile(" at line \\d+ column \\d+");

  private JsonRequest() {}

  /**
   * Sets the fields of a request.
   *
   * @throws InvalidProtocolBufferException with a message for the caller
   */
  static void parse(byte[] json, Message.Builder request) throws InvalidProtocolBufferException {
    JsonElement value = tree(text(json));
    if (!(value instanceof JsonObject object)) {
      throw new InvalidProtocolBufferException("the request must be an object");
    }
    JsonShape.check(object, request.getDescriptorForType());
    try {
      PARSER.merge(object.toString(), request);
    } catch (InvalidProtocolBufferException e) {
      checkFields("", object, request.getDescriptorForType());
      throw e; // Each field is valid, but two of them exclude each other.
    }
  }

  private static String text(byte[] json) throws InvalidProtocolBufferException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
    } catch (CharacterCodingException e) {
      throw new InvalidProtocolBufferException("the request is not UTF-8");
    }
  }

  private static JsonElement tree(String json) throws InvalidProtocolBufferException {
    try {
      return StrictJsonReader.parse(json);
    } catch (StrictJsonReader.TooManyValuesException e) {
      throw new InvalidProtocolBufferException(e.getMessage());
    } catch (JsonParseException e) {
      Matcher position = POSITION.matcher(String.valueOf(e.getMessage()));
      throw new InvalidProtocolBufferException(
          "syntax error" + (position.find() ? position.group() : ""));
    }
  }

  /** Finds the field that the parser has refused, by parsing each one alone. */
  private static void checkFields(String path, JsonObject object, Descriptor type)
      throws InvalidProtocolBufferException {
    for (FieldDescriptor field : type.getFields()) {
      String name = object.has(field.getName()) ? field.getName() : field.getJsonName();
      JsonElement value = object.get(name);
      if (value == null) {
        continue;
      }
      if (field.isRepeated() && !value.isJsonArray() && !value.isJsonNull()) {
        throw new InvalidProtocolBufferException(path + name + " must be a list");
      }
      for (JsonElement one : value instanceof JsonArray list ? list : List.of(value)) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            && one instanceof JsonObject inner) {
          checkFields(path + name + ".", inner, field.getMessageType());
        } else if (!isValid(field, one)) {
          throw new InvalidProtocolBufferException(path + name + " must be " + expected(field));
        }
      }
    }
  }

  private static boolean isValid(FieldDescriptor field, JsonElement value) {
    String text = field.isRepeated() && !value.isJsonNull() ? "[" + value + "]" : value.toString();
    try {
      PARSER.merge(
          "{\"" + field.getName() + "\":" + text + "}",
          DynamicMessage.newBuilder(field.getContainingType()));
      return true;
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }

  private static String expected(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case BYTE_STRING -> "a string in base64";
      case STRING -> "a string";
      case BOOLEAN -> "true or false";
      case INT, LONG -> "a whole number in the range of its type";
      case FLOAT, DOUBLE -> "a number";
      case ENUM -> "one of " + field.getEnumType().getValues();
      case MESSAGE -> "an object";
    };
  }
}
