package io.cornerstone.cli.ctl.print;

import io.cornerstone.cli.ctl.text.GoQuote;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.kv.KeyValue;

/** The fields format: one field per line, with its quoted name, a colon and its value. */
public final class Fields {
  private final Output out;

  Fields(Output out) {
    this.out = out;
  }

  /** Adds a value without quotes. */
  public Fields add(String name, Object value) {
    out.write('"' + name + "\" : " + value + "\n");
    return this;
  }

  /** Adds an unsigned number. */
  public Fields addId(String name, long value) {
    return add(name, Long.toUnsignedString(value));
  }

  /** Adds a quoted text. */
  public Fields addText(String name, String value) {
    return add(name, GoQuote.of(value));
  }

  /** Adds quoted bytes. */
  public Fields addText(String name, Bytes value) {
    return add(name, GoQuote.of(value));
  }

  /** Adds the header of a response. */
  public Fields header(Header header) {
    return addId("ClusterID", header.clusterId())
        .addId("MemberID", header.memberId())
        .add("Revision", header.revision())
        .addId("RaftTerm", header.raftTerm());
  }

  /** Adds a key-value pair; {@code prefix} precedes the field names. */
  public Fields kv(String prefix, KeyValue kv) {
    return addText(prefix + "Key", kv.key())
        .add(prefix + "CreateRevision", kv.createRevision())
        .add(prefix + "ModRevision", kv.modRevision())
        .add(prefix + "Version", kv.version())
        .addText(prefix + "Value", kv.value())
        .add(prefix + "Lease", kv.lease().value());
  }

  /** Adds an empty line, which ends each record of a list. */
  public Fields blank() {
    out.write("\n");
    return this;
  }
}
