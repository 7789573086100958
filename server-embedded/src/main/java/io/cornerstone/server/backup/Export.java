package io.cornerstone.server.backup;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.VersionRaise;
import io.cornerstone.server.bolt.BoltWriter;
import io.cornerstone.server.bolt.FileLayout;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.Engine.Change;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.version.Program;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the buckets of an etcd database, sorted by name, from a view of the store. Works in steps,
 * so that a caller that streams the file only holds the output of one step in memory.
 *
 * <p>Obsolete revisions are included unless the store has already reclaimed them. The compaction is
 * recorded as scheduled but not finished, so that the server that opens the file completes it.
 */
final class Export {
  private final Engine.View view;
  private final BoltWriter writer;
  private @Nullable Revision next; // null before the key bucket is begun.
  private @Nullable FileLayout layout; // null until everything is written.

  Export(Engine.View view, BoltWriter writer) {
    this.view = view;
    this.writer = writer;
  }

  /** Writes about {@code budgetBytes} more. Returns false once everything is written. */
  boolean step(int budgetBytes) throws IOException {
    if (layout != null) {
      return false;
    }
    Revision from = next;
    if (from == null) {
      beforeRevisions();
      from = new Revision(0, 0);
    }
    Batch batch = new Batch(budgetBytes, from);
    view.scan(from, batch::visit);
    next = batch.next;
    if (!batch.isFull) {
      afterRevisions();
    }
    return layout == null;
  }

  /** Returns the layout of the file. Requires that {@link #step} returned false. */
  FileLayout layout() {
    FileLayout found = layout;
    if (found == null) {
      throw new IllegalStateException("the export is not complete");
    }
    return found;
  }

  private void beforeRevisions() {
    writer.beginBucket();
    alarms().forEach(this::put);
    writer.endBucket(EtcdBuckets.ALARM);
    bucket(EtcdBuckets.AUTH, view.state(EtcdBuckets.AUTH));
    bucket(EtcdBuckets.AUTH_ROLES, view.state(EtcdBuckets.AUTH_ROLES));
    bucket(EtcdBuckets.AUTH_USERS, view.state(EtcdBuckets.AUTH_USERS));
    // Left empty: the restored cluster determines its version anew.
    bucket(EtcdBuckets.CLUSTER, newBucket());
    writer.beginBucket();
  }

  private void afterRevisions() throws IOException {
    writer.endBucket(EtcdBuckets.KEY);
    bucket(EtcdBuckets.LEASE, leases());
    bucket(EtcdBuckets.MEMBERS, members());
    bucket(EtcdBuckets.MEMBERS_REMOVED, newBucket());
    bucket(EtcdBuckets.META, meta());
    layout = writer.finish();
  }

  private void bucket(String name, SortedMap<ByteString, ByteString> entries) {
    writer.beginBucket();
    entries.forEach(this::put);
    writer.endBucket(name);
  }

  private void put(ByteString key, ByteString value) {
    writer.put(key.toByteArray(), value.toByteArray());
  }

  private static SortedMap<ByteString, ByteString> newBucket() {
    return new TreeMap<>(ByteString.unsignedLexicographicalComparator());
  }

  /** Alarms are stored as keys with empty values. */
  private SortedMap<ByteString, ByteString> alarms() {
    SortedMap<ByteString, ByteString> entries = newBucket();
    for (ByteString alarm : view.state(StateNames.ALARM).values()) {
      entries.put(alarm, ByteString.EMPTY);
    }
    return entries;
  }

  private SortedMap<ByteString, ByteString> leases() {
    SortedMap<ByteString, ByteString> entries = newBucket();
    for (Map.Entry<ByteString, ByteString> lease : view.state(StateNames.LEASE).entrySet()) {
      byte[] value =
          EtcdBuckets.lease(StateNames.number(lease.getKey()), StateNames.number(lease.getValue()));
      entries.put(lease.getKey(), ByteString.copyFrom(value));
    }
    if (clusterVersion() > Program.FIRST) {
      entries.put(EtcdBuckets.VERSION_LEASE, ByteString.copyFrom(EtcdBuckets.lease(0, 0)));
    }
    return entries;
  }

  private int clusterVersion() {
    return VersionRaise.stored(view.state(VersionRaise.BUCKET));
  }

  private SortedMap<ByteString, ByteString> members() throws IOException {
    SortedMap<ByteString, ByteString> entries = newBucket();
    for (ByteString stored : view.state(StateNames.MEMBERS).values()) {
      Member member = Member.parseFrom(stored);
      entries.put(
          ByteString.copyFromUtf8(Long.toHexString(member.getID())),
          ByteString.copyFromUtf8(json(member).toString()));
    }
    return entries;
  }

  private static JsonObject json(Member member) {
    JsonObject json = new JsonObject();
    json.addProperty("id", unsigned(member.getID()));
    json.add("peerURLs", texts(member.getPeerURLsList()));
    if (member.getIsLearner()) {
      json.addProperty("isLearner", true);
    }
    json.addProperty("name", member.getName());
    json.add("clientURLs", texts(member.getClientURLsList()));
    return json;
  }

  private static JsonArray texts(Iterable<String> texts) {
    JsonArray array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }

  private static BigInteger unsigned(long id) {
    return new BigInteger(Long.toUnsignedString(id));
  }

  private SortedMap<ByteString, ByteString> meta() throws IOException {
    SortedMap<ByteString, ByteString> entries = newBucket();
    set(entries, EtcdBuckets.CONSISTENT_INDEX, EtcdBuckets.number(view.applied().index()));
    set(entries, EtcdBuckets.TERM, EtcdBuckets.number(view.applied().term()));
    set(entries, EtcdBuckets.CONF_STATE, confState().getBytes(StandardCharsets.UTF_8));
    set(
        entries,
        EtcdBuckets.STORAGE_VERSION,
        SnapshotContent.STORAGE_VERSION.getBytes(StandardCharsets.UTF_8));
    if (clusterVersion() > Program.FIRST) {
      set(entries, EtcdBuckets.CLUSTER_VERSION, EtcdBuckets.number(clusterVersion()));
    }
    ByteString compacted = view.state(StateNames.META).get(StateNames.COMPACT_REVISION);
    if (compacted != null) {
      Revision revision = new Revision(StateNames.number(compacted), 0);
      set(entries, EtcdBuckets.SCHEDULED_COMPACT, EtcdBuckets.revisionKey(revision, false));
    }
    return entries;
  }

  private String confState() throws IOException {
    JsonArray voters = new JsonArray();
    JsonArray learners = new JsonArray();
    for (ByteString stored : view.state(StateNames.MEMBERS).values()) {
      Member member = Member.parseFrom(stored);
      (member.getIsLearner() ? learners : voters).add(unsigned(member.getID()));
    }
    JsonObject json = new JsonObject();
    json.add("voters", voters);
    if (!learners.isEmpty()) {
      json.add("learners", learners);
    }
    json.addProperty("auto_leave", false);
    return json.toString();
  }

  private static void set(SortedMap<ByteString, ByteString> entries, String name, byte[] value) {
    entries.put(ByteString.copyFromUtf8(name), ByteString.copyFrom(value));
  }

  /** The revisions written by one step. */
  private final class Batch {
    private int budget;
    private Revision next;
    private boolean isFull;

    Batch(int budget, Revision from) {
      this.budget = budget;
      this.next = from;
    }

    boolean visit(Change change) {
      if (budget <= 0) {
        isFull = true;
        return false;
      }
      Revision revision = change.revision();
      byte[] key = EtcdBuckets.revisionKey(revision, change.tombstone());
      byte[] value = encode(change);
      writer.put(key, value);
      budget -= key.length + value.length;
      next = new Revision(revision.main(), revision.sub() + 1);
      return true;
    }

    private byte[] encode(Change change) {
      return change.tombstone()
          ? KeyValue.newBuilder().setKey(change.kv().getKey()).build().toByteArray()
          : change.kv().toByteArray();
    }
  }
}
