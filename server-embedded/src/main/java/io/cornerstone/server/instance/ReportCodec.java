package io.cornerstone.server.instance;

import com.google.common.primitives.Longs;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/**
 * The bytes of reports and instance states: the fields as {@link DataOutputStream} writes them, and
 * lists after their length. Readers find a field by its position, so none may be moved or left out.
 * They ignore bytes after the end of a report, so that later programs can add fields.
 *
 * <p>A leader's reply is written in three parts, between the other fields of its report. The first
 * part ends with two unused fields, a list of texts and a flag.
 *
 * <p>The stored form of a bootstrap configuration has no field for the {@link Origin}. That is in a
 * field which is otherwise empty: the client URLs of the first founder.
 */
public final class ReportCodec {
  private static final int VERSION = 1;
  private static final int NO_ZONES = -1;

  private ReportCodec() {}

  private interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private record ReplyHead(long about, LeaderReply.Standing standing, List<MemberInfo> founders) {}

  private record ReplyBody(Targets targets, int voters, int hosts) {}

  public static byte[] encode(Report report) {
    return bytes(report, ReportCodec::writeReport);
  }

  static byte[] encode(InstanceState state) {
    return bytes(state, ReportCodec::writeState);
  }

  /**
   * @throws IOException if the bytes are malformed or of a later version
   */
  public static Report report(byte[] bytes) throws IOException {
    final DataInputStream in = opened(bytes);
    final long run = in.readLong();
    final String name = in.readUTF();
    final String url = in.readUTF();
    final int voters = in.readInt();
    final boolean mayForm = in.readBoolean();
    final InstanceState state = readState(in);
    final Report.Condition condition = readEnum(in, Report.Condition.values());
    final boolean isLeaving = in.readBoolean();
    final List<MemberInfo> members = readList(in, ReportCodec::readMember);
    final PaxosRequest request = readRequest(in);
    final ReplyHead head = in.readBoolean() ? readReplyHead(in) : null;
    final String clusterName = in.readUTF();
    final String leaderUrl = in.readUTF();
    final LogEnd log = new LogEnd(in.readLong(), in.readLong());
    final boolean isRecovering = in.readBoolean();
    final boolean isToSeed = in.readBoolean();
    final long news = in.readLong();
    final Location location = new Location(in.readUTF(), in.readUTF(), in.readBoolean());
    final boolean servesClients = in.readBoolean();
    final ReplyBody body = head == null ? null : readReplyBody(in);
    final Fitness fitness = readEnum(in, Fitness.values());
    final LeaderReply reply = head == null || body == null ? null : reply(head, body, in.readInt());
    return new Report(
        new Profile(run, name, url, voters, mayForm, clusterName, location, servesClients),
        state,
        condition,
        isLeaving,
        members,
        request,
        reply,
        new Report.Details(leaderUrl, log, isRecovering, isToSeed, news, fitness, readRank(in)));
  }

  static InstanceState state(byte[] bytes) throws IOException {
    return readState(opened(bytes));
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
    writeState(out, report.state());
    writeEnum(out, report.condition(), Report.Condition.values());
    out.writeBoolean(report.isLeaving());
    writeList(out, report.members(), ReportCodec::writeMember);
    writeRequest(out, report.request());
    final LeaderReply reply = report.reply();
    out.writeBoolean(reply != null);
    if (reply != null) {
      writeReplyHead(out, reply);
    }
    final Report.Details details = report.details();
    out.writeUTF(profile.clusterName());
    out.writeUTF(details.leaderUrl());
    out.writeLong(details.log().term());
    out.writeLong(details.log().index());
    out.writeBoolean(details.isRecovering());
    out.writeBoolean(details.isToSeed());
    out.writeLong(details.news());
    out.writeUTF(profile.location().host());
    out.writeUTF(profile.location().zone());
    out.writeBoolean(profile.location().isLoopback());
    out.writeBoolean(profile.servesClients());
    if (reply != null) {
      writeReplyBody(out, reply);
    }
    writeEnum(out, details.fitness(), Fitness.values());
    if (reply != null) {
      out.writeInt(reply.tolerance().zones().orElse(NO_ZONES));
    }
    writeRank(out, details.rank());
  }

  private static void writeRank(DataOutputStream out, Rank rank) throws IOException {
    out.writeLong(rank.reign());
    out.writeLong(rank.lineage().recoveredAt());
    out.writeLong(rank.lineage().resumedAt());
    out.writeLong(rank.served());
    out.writeBoolean(rank.isStopped());
    final Rank.Bid bid = rank.bid();
    out.writeBoolean(bid != null);
    if (bid != null) {
      out.writeLong(bid.views());
      out.writeLong(bid.revision());
      writeEnum(out, bid.step(), Rank.Step.values());
    }
  }

  private static Rank readRank(DataInputStream in) throws IOException {
    return new Rank(
        in.readLong(),
        new Lineage(in.readLong(), in.readLong()),
        in.readLong(),
        in.readBoolean(),
        in.readBoolean()
            ? new Rank.Bid(in.readLong(), in.readLong(), readEnum(in, Rank.Step.values()))
            : null);
  }

  private static void writeReplyHead(DataOutputStream out, LeaderReply reply) throws IOException {
    out.writeLong(reply.about());
    writeEnum(out, reply.standing(), LeaderReply.Standing.values());
    writeList(out, reply.founders(), ReportCodec::writeMember);
    out.writeInt(0); // The unused list is empty.
    out.writeBoolean(true); // The unused flag.
  }

  private static ReplyHead readReplyHead(DataInputStream in) throws IOException {
    final ReplyHead head =
        new ReplyHead(
            in.readLong(),
            readEnum(in, LeaderReply.Standing.values()),
            readList(in, ReportCodec::readMember));
    readTexts(in); // The unused list, which another release may fill.
    in.readBoolean(); // The unused flag.
    return head;
  }

  private static void writeReplyBody(DataOutputStream out, LeaderReply reply) throws IOException {
    writeList(out, reply.targets().peerUrls(), DataOutputStream::writeUTF);
    writeList(out, reply.targets().clientUrls(), DataOutputStream::writeUTF);
    out.writeInt(reply.tolerance().voters());
    out.writeInt(reply.tolerance().hosts());
  }

  private static ReplyBody readReplyBody(DataInputStream in) throws IOException {
    return new ReplyBody(new Targets(readTexts(in), readTexts(in)), in.readInt(), in.readInt());
  }

  private static LeaderReply reply(ReplyHead head, ReplyBody body, int zones) {
    final Tolerance tolerance =
        new Tolerance(
            body.voters(),
            body.hosts(),
            zones == NO_ZONES ? OptionalInt.empty() : OptionalInt.of(zones));
    return new LeaderReply(
        head.about(), head.standing(), head.founders(), body.targets(), tolerance);
  }

  private static void writeState(DataOutputStream out, InstanceState state) throws IOException {
    out.writeLong(state.id());
    out.writeBoolean(state.isMember());
    writeBootstrap(out, state.cluster());
    writeBallot(out, state.promised());
    writeRequest(out, state.accepted());
  }

  private static InstanceState readState(DataInputStream in) throws IOException {
    return new InstanceState(
        in.readLong(), in.readBoolean(), readBootstrap(in), readBallot(in), readRequest(in));
  }

  private static void writeRequest(DataOutputStream out, PaxosRequest request) throws IOException {
    writeBallot(out, request.ballot());
    writeBootstrap(out, request.bootstrap());
  }

  private static PaxosRequest readRequest(DataInputStream in) throws IOException {
    return new PaxosRequest(readBallot(in), readBootstrap(in));
  }

  private static void writeBallot(DataOutputStream out, Ballot ballot) throws IOException {
    out.writeLong(ballot.round());
    out.writeLong(ballot.proposer());
  }

  private static Ballot readBallot(DataInputStream in) throws IOException {
    return new Ballot(in.readLong(), in.readLong());
  }

  private static void writeBootstrap(DataOutputStream out, BootstrapConfig bootstrap)
      throws IOException {
    out.writeLong(bootstrap.clusterId());
    final Origin origin = bootstrap.origin();
    final List<String> texts = List.of(Long.toString(origin.revision()), origin.snapshot());
    writeList(
        out,
        origin.equals(Origin.NONE) ? bootstrap.founders() : carrying(bootstrap.founders(), texts),
        ReportCodec::writeMember);
  }

  private static BootstrapConfig readBootstrap(DataInputStream in) throws IOException {
    final long clusterId = in.readLong();
    final List<MemberInfo> founders = readList(in, ReportCodec::readMember);
    final List<String> texts = founders.isEmpty() ? List.of() : founders.get(0).clientUrls();
    if (texts.isEmpty()) {
      return new BootstrapConfig(clusterId, founders);
    }
    final Long revision = texts.size() == 2 ? Longs.tryParse(texts.get(0)) : null;
    if (revision == null) {
      throw new IOException("it has an unknown origin: " + texts);
    }
    return new BootstrapConfig(
        clusterId, carrying(founders, List.of()), new Origin(revision, texts.get(1)));
  }

  private static List<MemberInfo> carrying(List<MemberInfo> founders, List<String> texts) {
    final List<MemberInfo> changed = new ArrayList<>(founders);
    final MemberInfo first = founders.get(0);
    changed.set(0, new MemberInfo(first.id(), first.name(), first.peerUrls(), texts, false));
    return changed;
  }

  private static void writeMember(DataOutputStream out, MemberInfo member) throws IOException {
    out.writeLong(member.id());
    out.writeUTF(member.name());
    writeList(out, member.peerUrls(), DataOutputStream::writeUTF);
    writeList(out, member.clientUrls(), DataOutputStream::writeUTF);
    out.writeBoolean(member.isLearner());
  }

  private static MemberInfo readMember(DataInputStream in) throws IOException {
    return new MemberInfo(
        in.readLong(), in.readUTF(), readTexts(in), readTexts(in), in.readBoolean());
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
