package io.cornerstone.server.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.apply.VersionRaise;
import io.cornerstone.server.bolt.BoltReader;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.version.Program;
import java.io.IOException;

/**
 * Loads a snapshot file into an empty engine: all revisions, the compact revision, leases, alarms,
 * users, roles and the cluster version. Skips the membership and the log position, which belong to
 * the old cluster.
 */
public final class Import {
  /** Interval of provisional commits, which let the engine seal its segments. */
  private static final int COMMIT_EVERY_BYTES = 1 << 20;

  /** Current revision of an empty etcd store. */
  private static final long FIRST_REVISION = 1;

  private final SnapshotFile file;
  private final BoltReader reader;
  private final Engine engine;
  private final Program program;
  private int clusterVersion = Program.FIRST;
  private long compactRevision = -1;
  private long lastMain = FIRST_REVISION;
  private long uncommitted;
  private ByteString authRevision = ByteString.EMPTY;

  private Import(SnapshotFile file, Engine engine, Program program) {
    this.program = program;
    this.file = file;
    this.reader = file.reader();
    this.engine = engine;
  }

  /**
   * Loads everything. The caller commits.
   *
   * @param bumpRevisions if positive, raises the current revision by this number and compacts up to
   *     it, so that watchers of the old cluster cannot confuse new revisions with old ones
   * @throws IOException with a message of one line, if the file cannot be used
   */
  public static void run(SnapshotFile file, Engine engine, long bumpRevisions) throws IOException {
    run(file, engine, bumpRevisions, Program.CURRENT);
  }

  /** Like {@link #run(SnapshotFile, Engine, long)}, for a program of any version. */
  public static void run(SnapshotFile file, Engine engine, long bumpRevisions, Program program)
      throws IOException {
    new Import(file, engine, program).run(bumpRevisions);
  }

  /** Like {@link #run(SnapshotFile, Engine, long)}, and returns the revision of the store. */
  public static long load(SnapshotFile file, Engine engine, long bumpRevisions) throws IOException {
    Import loading = new Import(file, engine, Program.CURRENT);
    loading.run(bumpRevisions);
    return Math.max(loading.lastMain, loading.compactRevision);
  }

  private void run(long bumpRevisions) throws IOException {
    checkKind();
    reader.forEach(EtcdBuckets.META, this::meta);
    reader.forEach(EtcdBuckets.AUTH, this::setting);
    reader.forEach(
        EtcdBuckets.AUTH_ROLES, (name, role) -> state(EtcdBuckets.AUTH_ROLES, name, role));
    reader.forEach(EtcdBuckets.AUTH_USERS, this::user);
    reader.forEach(EtcdBuckets.ALARM, this::alarm);
    reader.forEach(EtcdBuckets.LEASE, this::lease);
    reader.forEach(EtcdBuckets.KEY, this::change);
    if (bumpRevisions > 0) {
      compactRevision = Math.addExact(Math.max(lastMain, compactRevision), bumpRevisions);
      // etcd stores this entry at the raised revision. Requests cannot name its empty key, but
      // hashes of the history cover it.
      engine.append(new Revision(compactRevision, 0), false, KeyValue.getDefaultInstance());
    }
    if (compactRevision > 0) {
      ByteString compacted = StateNames.bytes(compactRevision);
      engine.putState(StateNames.META, StateNames.COMPACT_REVISION, compacted);
    }
  }

  private void checkKind() throws IOException {
    boolean hasKeys = false;
    for (String bucket : reader.buckets()) {
      hasKeys |= bucket.equals(EtcdBuckets.KEY);
    }
    if (!hasKeys) {
      throw refused("it is not an etcd database: it has no key bucket");
    }
  }

  private IOException refused(String reason) {
    return new IOException("snapshot file " + file.path() + " cannot be used: " + reason);
  }

  private void meta(byte[] key, byte[] value) throws IOException {
    if (EtcdBuckets.is(key, EtcdBuckets.SCHEDULED_COMPACT)
        || EtcdBuckets.is(key, EtcdBuckets.FINISHED_COMPACT)) {
      compactRevision = Math.max(compactRevision, revision(value).revision().main());
    } else if (EtcdBuckets.is(key, EtcdBuckets.CLUSTER_VERSION)) {
      version(value);
    }
  }

  private void version(byte[] value) throws IOException {
    long version = value.length == Long.BYTES ? StateNames.number(EtcdBuckets.bytes(value)) : 0;
    if (version <= Program.FIRST || version > Integer.MAX_VALUE) {
      throw refused("it has an invalid version");
    }
    clusterVersion = (int) version;
    if (clusterVersion > program.version()) {
      throw refused(program.tooOldFor("it", clusterVersion));
    }
    VersionRaise.store(engine, clusterVersion);
  }

  private EtcdBuckets.RevisionKey revision(byte[] key) throws IOException {
    try {
      return EtcdBuckets.revision(key);
    } catch (IOException e) {
      throw new IOException(refused(String.valueOf(e.getMessage())).getMessage(), e);
    }
  }

  private void setting(byte[] name, byte[] value) {
    state(EtcdBuckets.AUTH, name, value);
    if (EtcdBuckets.is(name, EtcdBuckets.AUTH_REVISION)) {
      authRevision = EtcdBuckets.bytes(value);
    }
  }

  /** The file does not tell when a password was last changed, so earlier logins count as old. */
  private void user(byte[] name, byte[] user) {
    state(EtcdBuckets.AUTH_USERS, name, user);
    if (!authRevision.isEmpty()) {
      engine.putState(StateNames.CREDENTIALS, EtcdBuckets.bytes(name), authRevision);
    }
  }

  /** Users and roles are stored exactly as by etcd. */
  private void state(String bucket, byte[] key, byte[] value) {
    engine.putState(bucket, EtcdBuckets.bytes(key), EtcdBuckets.bytes(value));
  }

  private void alarm(byte[] key, byte[] value) throws IOException {
    try {
      AlarmMember alarm = AlarmMember.parseFrom(key);
      ByteString name =
          StateNames.bytes(alarm.getAlarmValue()).concat(StateNames.bytes(alarm.getMemberID()));
      engine.putState(StateNames.ALARM, name, alarm.toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw refused("it has a malformed alarm");
    }
  }

  private void lease(byte[] key, byte[] value) throws IOException {
    if (clusterVersion > Program.FIRST
        && EtcdBuckets.bytes(key).equals(EtcdBuckets.VERSION_LEASE)) {
      return;
    }
    long ttl;
    try {
      ttl = EtcdBuckets.leaseTtl(value);
    } catch (InvalidProtocolBufferException e) {
      throw refused("it has a malformed lease");
    }
    if (key.length != Long.BYTES || ttl <= 0) {
      throw refused("it has an invalid lease");
    }
    engine.putState(StateNames.LEASE, EtcdBuckets.bytes(key), StateNames.bytes(ttl));
  }

  private void change(byte[] key, byte[] value) throws IOException {
    EtcdBuckets.RevisionKey at = revision(key);
    Revision revision = at.revision();
    checkFollows(revision.main());
    KeyValue kv;
    try {
      kv = KeyValue.parseFrom(value);
    } catch (InvalidProtocolBufferException e) {
      throw refused("revision " + revision.main() + " has a malformed value");
    }
    boolean isRaise = kv.equals(KeyValue.getDefaultInstance()); // See run().
    engine.append(
        revision,
        at.tombstone(),
        at.tombstone() ? tombstone(kv, revision) : isRaise ? kv : put(kv, at));
    commitNowAndThen(key.length + value.length);
  }

  private void checkFollows(long main) throws IOException {
    // Above the compact revision, every revision has at least one change.
    long before = Math.max(lastMain, compactRevision);
    if (main > before + 1) {
      throw refused("revision " + main + " follows " + before + ": revisions are missing");
    }
    lastMain = main;
  }

  private static KeyValue tombstone(KeyValue kv, Revision revision) {
    return KeyValue.newBuilder().setKey(kv.getKey()).setModRevision(revision.main()).build();
  }

  private KeyValue put(KeyValue kv, EtcdBuckets.RevisionKey at) throws IOException {
    long main = at.revision().main();
    if (kv.getModRevision() != main
        || kv.getCreateRevision() <= 0
        || kv.getCreateRevision() > main
        || kv.getVersion() <= 0) {
      throw refused("the key at revision " + main + " has invalid metadata");
    }
    return kv;
  }

  private void commitNowAndThen(int bytes) {
    uncommitted += bytes;
    if (uncommitted >= COMMIT_EVERY_BYTES) {
      engine.commit(LogPosition.ZERO);
      if (engine.isSyncDue()) {
        engine.sync(); // Seals full segments; no other thread does it here.
      }
      uncommitted = 0;
    }
  }
}
