package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Stored;
import io.cornerstone.server.env.ServerLog;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * The files {@code instance.lineage} and {@code instance.stopped}, which hold what an instance
 * knows about second clusters. Each file names the cluster or the member that it is about, so it
 * has no effect on other data that is later put into the directory.
 */
record RankFiles(InstanceFiles files) {
  private static final ServerLog log = ServerLog.of(AutopilotLoop.class);

  private static final String LINEAGE = "instance.lineage";
  private static final String STOPPED = "instance.stopped";
  private static final String STOPPED_REMEDY =
      "this instance had stopped for another cluster; to join that one, move the data directory away";
  private static final int VERSION = 1;

  private interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  /** Returns all that is stored about the instance with this state. */
  Stored read(InstanceState state) throws IOException {
    final Optional<DataInputStream> stop =
        state.isMember() ? open(STOPPED, state.id(), STOPPED_REMEDY) : Optional.empty();
    return new Stored(state, lineage(state), stop.isPresent() ? stop.get().readUTF() : "");
  }

  /** A lineage that cannot be read prevents no start, since the leader tells it again. */
  private Lineage lineage(InstanceState state) {
    try {
      final Optional<DataInputStream> in =
          open(LINEAGE, state.cluster().clusterId(), "a leader will replace it");
      return in.isPresent()
          ? new Lineage(in.get().readLong(), in.get().readLong())
          : Lineage.UNKNOWN;
    } catch (IOException e) {
      log.warn("the instance goes on without its lineage: {}", e.getMessage());
      return Lineage.UNKNOWN;
    }
  }

  void saveLineage(long clusterId, Lineage lineage) throws IOException {
    save(
        LINEAGE,
        clusterId,
        out -> {
          out.writeLong(lineage.recoveredAt());
          out.writeLong(lineage.resumedAt());
        });
  }

  void saveStop(long memberId, String reason) throws IOException {
    save(STOPPED, memberId, out -> out.writeUTF(reason));
  }

  void deleteStop() throws IOException {
    files.deleteChecked(STOPPED);
  }

  private void save(String name, long id, Content content) throws IOException {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(VERSION);
      out.writeLong(id);
      content.write(out);
    }
    files.writeChecked(name, bytes.toByteArray());
  }

  /** Returns the content of a file after its header; empty if there is none about this id. */
  private Optional<DataInputStream> open(String name, long id, String remedy) throws IOException {
    final Optional<byte[]> bytes = files.readChecked(name, remedy);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.get()));
    final int version = in.readInt();
    if (version != VERSION) {
      throw new IOException(
          "cannot read %s: it has version %d, but this program supports only version %d"
              .formatted(files.dataDir().resolve(name), version, VERSION));
    }
    return in.readLong() == id ? Optional.of(in) : Optional.empty();
  }
}
