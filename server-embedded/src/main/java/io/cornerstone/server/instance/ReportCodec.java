package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.Ballot;
import io.cornerstone.server.autopilot.Charter;
import io.cornerstone.server.autopilot.Guidance;
import io.cornerstone.server.autopilot.Motion;
import io.cornerstone.server.autopilot.Papers;
import io.cornerstone.server.autopilot.Profile;
import io.cornerstone.server.autopilot.Report;
import io.cornerstone.server.autopilot.Seat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The bytes of reports and papers: the fields in the order of their records, as {@link
 * DataOutputStream} writes them, and lists after their length. Readers of a report ignore bytes
 * after its end, so that later programs can add fields.
 */
public final class ReportCodec {
  private static final int VERSION = 1;

  private ReportCodec() {}

  private interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  public static byte[] encode(Report report) {
    return bytes(report, ReportCodec::writeReport);
  }

  static byte[] encode(Papers papers) {
    return bytes(papers, ReportCodec::writePapers);
  }

  /**
   * @throws IOException if the bytes are malformed or of a later version
   */
  public static Report report(byte[] bytes) throws IOException {
    final DataInputStream in = opened(bytes);
    return new Report(
        new Profile(in.readLong(), in.readUTF(), in.readUTF(), in.readInt(), in.readBoolean()),
        readPapers(in),
        readEnum(in, Report.Condition.values()),
        in.readBoolean(),
        readList(in, ReportCodec::readSeat),
        readMotion(in),
        in.readBoolean() ? readGuidance(in) : null);
  }

  static Papers papers(byte[] bytes) throws IOException {
    return readPapers(opened(bytes));
  }

  private static <T> byte[] bytes(T value, Writer<T> writer) {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(VERSION);
      writer.write(out, value);
    } catch (IOException e) {
      throw new UncheckedIOException("writing into memory", e);
    }
    return bytes.toByteArray();
  }

  private static DataInputStream opened(byte[] bytes) throws IOException {
    final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    final int version = in.readInt();
    if (version != VERSION) {
      throw new IOException(
          "it has version %d, but this program supports only version %d"
              .formatted(version, VERSION));
    }
    return in;
  }

  private static void writeReport(DataOutputStream out, Report report) throws IOException {
    final Profile profile = report.profile();
    out.writeLong(profile.run());
    out.writeUTF(profile.name());
    out.writeUTF(profile.url());
    out.writeInt(profile.voters());
    out.writeBoolean(profile.mayForm());
    writePapers(out, report.papers());
    writeEnum(out, report.condition(), Report.Condition.values());
    out.writeBoolean(report.isLeaving());
    writeList(out, report.members(), ReportCodec::writeSeat);
    writeMotion(out, report.motion());
    final Guidance guidance = report.guidance();
    out.writeBoolean(guidance != null);
    if (guidance != null) {
      out.writeLong(guidance.about());
      writeEnum(out, guidance.standing(), Guidance.Standing.values());
      writeList(out, guidance.founders(), ReportCodec::writeSeat);
      writeList(out, guidance.clientUrls(), DataOutputStream::writeUTF);
      out.writeBoolean(guidance.hasSuccessor());
    }
  }

  private static Guidance readGuidance(DataInputStream in) throws IOException {
    return new Guidance(
        in.readLong(),
        readEnum(in, Guidance.Standing.values()),
        readList(in, ReportCodec::readSeat),
        readTexts(in),
        in.readBoolean());
  }

  private static void writePapers(DataOutputStream out, Papers papers) throws IOException {
    out.writeLong(papers.id());
    out.writeBoolean(papers.isSeated());
    writeCharter(out, papers.cluster());
    writeBallot(out, papers.promised());
    writeMotion(out, papers.accepted());
  }

  private static Papers readPapers(DataInputStream in) throws IOException {
    return new Papers(
        in.readLong(), in.readBoolean(), readCharter(in), readBallot(in), readMotion(in));
  }

  private static void writeMotion(DataOutputStream out, Motion motion) throws IOException {
    writeBallot(out, motion.ballot());
    writeCharter(out, motion.charter());
  }

  private static Motion readMotion(DataInputStream in) throws IOException {
    return new Motion(readBallot(in), readCharter(in));
  }

  private static void writeBallot(DataOutputStream out, Ballot ballot) throws IOException {
    out.writeLong(ballot.round());
    out.writeLong(ballot.proposer());
  }

  private static Ballot readBallot(DataInputStream in) throws IOException {
    return new Ballot(in.readLong(), in.readLong());
  }

  private static void writeCharter(DataOutputStream out, Charter charter) throws IOException {
    out.writeLong(charter.clusterId());
    writeList(out, charter.founders(), ReportCodec::writeSeat);
  }

  private static Charter readCharter(DataInputStream in) throws IOException {
    return new Charter(in.readLong(), readList(in, ReportCodec::readSeat));
  }

  private static void writeSeat(DataOutputStream out, Seat seat) throws IOException {
    out.writeLong(seat.id());
    out.writeUTF(seat.name());
    writeList(out, seat.peerUrls(), DataOutputStream::writeUTF);
    writeList(out, seat.clientUrls(), DataOutputStream::writeUTF);
    out.writeBoolean(seat.isLearner());
  }

  private static Seat readSeat(DataInputStream in) throws IOException {
    return new Seat(in.readLong(), in.readUTF(), readTexts(in), readTexts(in), in.readBoolean());
  }

  private static List<String> readTexts(DataInputStream in) throws IOException {
    return readList(in, texts -> texts.readUTF());
  }

  private static <T> void writeEnum(DataOutputStream out, T value, T[] values) throws IOException {
    out.writeByte(Arrays.asList(values).indexOf(value));
  }

  private static <T> T readEnum(DataInputStream in, T[] values) throws IOException {
    final int number = in.readUnsignedByte();
    if (number >= values.length) {
      throw new IOException("it has an unknown state: " + number);
    }
    return values[number];
  }

  private static <T> void writeList(DataOutputStream out, List<T> values, Writer<T> writer)
      throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      writer.write(out, value);
    }
  }

  private static <T> List<T> readList(DataInputStream in, Reader<T> reader) throws IOException {
    final List<T> values = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(reader.read(in));
    }
    return values;
  }
}
