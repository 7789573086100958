package io.cornerstone.cli.ctl.print;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.kv.KeyValue;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A JSON object in the form that etcdctl prints: fields in the order in which they are added, no
 * white space, numbers as numbers, bytes in base64. The {@code add} methods omit a field that has
 * its default value.
 */
public final class Json {
  private final StringBuilder text = new StringBuilder("{");

  /** Adds a number, unless it is 0. */
  public Json add(String name, long value) {
    return value == 0 ? this : put(name, Long.toString(value));
  }

  /** Adds an unsigned number, unless it is 0. */
  public Json addId(String name, long value) {
    return value == 0 ? this : put(name, Long.toUnsignedString(value));
  }

  /** Adds a string, unless it is empty. */
  public Json add(String name, String value) {
    return value.isEmpty() ? this : put(name, quoted(value));
  }

  /** Adds bytes, unless there are none. */
  public Json add(String name, Bytes value) {
    return value.isEmpty() ? this : put(name, base64(value));
  }

  /** Adds a boolean, unless it is false. */
  public Json add(String name, boolean value) {
    return value ? put(name, "true") : this;
  }

  /** Adds an object. */
  public Json add(String name, Json value) {
    return put(name, value.toString());
  }

  /** Adds objects, unless there are none. */
  public Json add(String name, List<Json> values) {
    return values.isEmpty() ? this : put(name, array(values));
  }

  /** Adds strings, unless there are none. */
  public Json addTexts(String name, List<String> values) {
    return values.isEmpty()
        ? this
        : put(name, values.stream().map(Json::quoted).collect(Collectors.joining(",", "[", "]")));
  }

  /** Adds the header of a response, unless it is {@link Header#NONE}. */
  public Json header(Header header) {
    return header.equals(Header.NONE) ? this : add("header", of(header));
  }

  /** Adds a field whose value is JSON already, even if it is a default value. */
  public Json put(String name, String json) {
    if (text.length() > 1) {
      text.append(',');
    }
    text.append(quoted(name)).append(':').append(json);
    return this;
  }

  /**
   * Writes one object with these fields, an array of key-value pairs unless there are none, and the
   * fields of {@code rest}. Only one pair at a time is formatted.
   */
  public void writeWith(String name, List<KeyValue> kvs, Json rest, Output out) {
    out.write(text.toString());
    String separator = text.length() > 1 ? "," : "";
    if (!kvs.isEmpty()) {
      String before = separator + quoted(name) + ":[";
      for (KeyValue kv : kvs) {
        out.write(before);
        out.write(of(kv).toString());
        before = ",";
      }
      out.write("]");
      separator = ",";
    }
    out.write(rest.text.length() > 1 ? separator + rest.toString().substring(1) : "}");
  }

  /** Returns the fields of a header as an object. */
  public static Json of(Header header) {
    return new Json().addHeader(header);
  }

  /**
   * Adds the fields of a header to this object, for responses in which etcdctl does not nest them.
   */
  public Json addHeader(Header header) {
    return addId("cluster_id", header.clusterId())
        .addId("member_id", header.memberId())
        .add("revision", header.revision())
        .addId("raft_term", header.raftTerm());
  }

  /** Returns a key-value pair as an object. */
  public static Json of(KeyValue kv) {
    return new Json()
        .add("key", kv.key())
        .add("create_revision", kv.createRevision())
        .add("mod_revision", kv.modRevision())
        .add("version", kv.version())
        .add("value", kv.value())
        .add("lease", kv.lease().value());
  }

  /** Returns a JSON array. */
  public static String array(List<Json> values) {
    return values.stream().map(Json::toString).collect(Collectors.joining(",", "[", "]"));
  }

  /** Returns bytes as a quoted base64 string. */
  public static String base64(Bytes bytes) {
    return '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
  }

  /** Quotes a string and, like Go, also escapes characters that are special in HTML. */
  public static String quoted(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '"' -> quoted.append("\\\"");
        case '\\' -> quoted.append("\\\\");
        case '\n' -> quoted.append("\\n");
        case '\r' -> quoted.append("\\r");
        case '\t' -> quoted.append("\\t");
        default -> {
          if (c < 0x20 || c == '<' || c == '>' || c == '&' || c == 0x2028 || c == 0x2029) {
            quoted.append("\\u%04x".formatted((int) c));
          } else {
            quoted.append(c);
          }
        }
      }
    }
    return quoted.append('"').toString();
  }

  @Override
  public String toString() {
    return text + "}";
  }
}
