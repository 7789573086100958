package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.cornerstone.server.peer.wire.PeerBatch;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PeerCodecTest {
  private static final LogPosition POSITION = new LogPosition(3, 4);
  private static final List<Message> ALL =
      List.of(
          new Message.PreVoteRequest(1, POSITION),
          new Message.PreVoteResponse(2, false, POSITION),
          new Message.VoteRequest(3, POSITION, true),
          new Message.VoteResponse(4, false),
          new Message.AppendRequest(
              5,
              POSITION,
              List.of(
                  new Entry(5, 5, Entry.Type.COMMAND, ByteString.copyFromUtf8("one")),
                  new Entry(5, 6, Entry.Type.COMMAND, ByteString.EMPTY),
                  new Entry(5, 7, Entry.Type.CONFIG, ByteString.copyFromUtf8("two"))),
              6),
          new Message.AppendAccepted(7, 8),
          new Message.AppendRejected(9, 10, POSITION),
          new Message.Heartbeat(11, 12, -13),
          new Message.HeartbeatResponse(14, -15),
          new Message.ForwardedProposals(List.of(ByteString.copyFromUtf8("c"), ByteString.EMPTY)),
          new Message.ForwardedConfig(ByteString.copyFromUtf8("d")),
          new Message.TimeoutNow(18),
          new Message.ReadIndexRequest(Long.MIN_VALUE),
          new Message.ReadIndexResponse(16, -1, 17));

  static List<Long> seeds() {
    return SimSeeds.chosenOr(1, 10);
  }

  @Test
  void allMessagesHaveTheBytesOfTheGeneratedClasses() {
    ALL.forEach(message -> assertSameAsGenerated(List.of(message)));
    assertSameAsGenerated(ALL);
    // Snapshots use a separate call; all other message types are covered.
    assertThat(ALL).hasSize(Message.class.getPermittedSubclasses().length - 1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void numbersAndDataOfAnySizeHaveThemToo(long seed) {
    final Random random = new Random(seed);
    for (int i = 0; i < 20; i++) {
      assertSameAsGenerated(
          allTypes(
              () -> random.nextInt(5) == 0 ? 0 : random.nextLong() >>> random.nextInt(64),
              () -> data(random.nextInt(1 << random.nextInt(16)))));
    }
  }

  @Test
  void theSmallestAndTheLargestFieldsFit() {
    allTypes(() -> 0, () -> data(0)).forEach(one -> assertSameAsGenerated(List.of(one)));
    allTypes(() -> -1, () -> data(1 << 21)).forEach(one -> assertSameAsGenerated(List.of(one)));
  }

  @Test
  void aBatchInManyPartsIsDecoded() {
    final List<Message> messages = allTypes(() -> 300, () -> data(5000));
    final ByteString whole = generated(messages);
    ByteString parts = ByteString.EMPTY;
    for (int at = 0; at < whole.size(); at += 999) {
      parts = parts.concat(whole.substring(at, Math.min(whole.size(), at + 999)));
    }
    assertThat(BatchDecoder.decode(parts)).isEqualTo(messages);
  }

  @Test
  void fieldsOfALaterReleaseAreSkippedOnEachLevel() {
    for (Message message : ALL) {
      final ByteString wire = withUnknownFields(GeneratedCodec.encode(message)).toByteString();
      final PeerBatch batch = PeerBatch.newBuilder().addMessages(wire).build();
      assertThat(BatchDecoder.decode(withUnknownFields(batch).toByteString()))
          .containsExactly(message);
    }
  }

  @Test
  void aTruncatedMessageIsRejected() {
    for (Message message : ALL) {
      final ByteString wire = GeneratedCodec.encode(message).toByteString();
      for (int length = 0; length < wire.size(); length++) {
        final ByteString truncated = wire.substring(0, length);
        assertThatThrownBy(() -> BatchDecoder.decodeMessage(truncated))
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void damageIsRejectedWhereTheGeneratedClassesRejectIt(long seed) {
    final Random random = new Random(seed);
    for (int i = 0; i < 500; i++) {
      final byte[] bytes = GeneratedCodec.encode(ALL.get(i % ALL.size())).toByteArray();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      final ByteString damaged = ByteString.copyFrom(bytes);
      assertThat(isRejected(() -> BatchDecoder.decodeMessage(damaged)))
          .as(HexFormat.of().formatHex(bytes))
          .isEqualTo(isRejected(() -> GeneratedCodec.decode(damaged)));
    }
  }

  @Test
  void snapshotHeaderRoundTrips() {
    final SnapshotMeta meta =
        new SnapshotMeta(
            POSITION,
            new ClusterConfig(
                new TreeSet<>(List.of(-5L, 7L)),
                new TreeSet<>(List.of(7L, 8L)),
                new TreeSet<>(List.of(9L))));
    assertThat(SnapshotHeaders.meta(SnapshotHeaders.encode(8, meta))).isEqualTo(meta);
    assertThat(SnapshotHeaders.encode(8, meta).getTerm()).isEqualTo(8);
  }

  @Test
  void rejectsUnknownMessages() {
    final ByteString fieldFifteen = ByteString.copyFrom(new byte[] {15 << 3 | 2, 0});
    assertThatThrownBy(() -> BatchDecoder.decodeMessage(fieldFifteen))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("unknown peer message");
  }

  private static void assertSameAsGenerated(List<Message> messages) {
    final ByteString expected = generated(messages);
    assertThat(ByteString.copyFrom(BatchEncoder.encode(messages))).isEqualTo(expected);
    assertThat(BatchDecoder.decode(expected)).isEqualTo(messages);
  }

  private static ByteString generated(List<Message> messages) {
    final PeerBatch.Builder batch = PeerBatch.newBuilder();
    messages.forEach(message -> batch.addMessages(GeneratedCodec.encode(message).toByteString()));
    return batch.build().toByteString();
  }

  private static List<Message> allTypes(LongSupplier any, Supplier<ByteString> data) {
    final Supplier<LogPosition> position = () -> new LogPosition(any.getAsLong(), any.getAsLong());
    final Supplier<Entry> entry =
        () -> new Entry(any.getAsLong(), any.getAsLong(), Entry.Type.CONFIG, data.get());
    final long term = any.getAsLong();
    return List.of(
        new Message.PreVoteRequest(term, position.get()),
        new Message.PreVoteResponse(term, term % 2 != 0, position.get()),
        new Message.VoteRequest(term, position.get(), term % 2 != 0),
        new Message.VoteResponse(term, term % 2 != 0),
        new Message.AppendRequest(term, position.get(), List.of(), any.getAsLong()),
        new Message.AppendRequest(
            term, position.get(), Stream.generate(entry).limit(5).toList(), any.getAsLong()),
        new Message.AppendAccepted(term, any.getAsLong()),
        new Message.AppendRejected(term, any.getAsLong(), position.get()),
        new Message.Heartbeat(term, any.getAsLong(), any.getAsLong()),
        new Message.HeartbeatResponse(term, any.getAsLong()),
        new Message.ForwardedProposals(List.of(data.get(), data.get())),
        new Message.ForwardedConfig(data.get()),
        new Message.TimeoutNow(term),
        new Message.ReadIndexRequest(any.getAsLong()),
        new Message.ReadIndexResponse(term, any.getAsLong(), any.getAsLong()));
  }

  private static ByteString data(int size) {
    final byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private static com.google.protobuf.Message withUnknownFields(com.google.protobuf.Message known) {
    final com.google.protobuf.Message.Builder builder = known.toBuilder();
    known
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof com.google.protobuf.Message inner) {
            builder.setField(field, withUnknownFields(inner));
          } else if (value instanceof List<?> all) {
            for (int i = 0; i < all.size(); i++) {
              if (all.get(i) instanceof com.google.protobuf.Message inner) {
                builder.setRepeatedField(field, i, withUnknownFields(inner));
              }
            }
          }
        });
    final UnknownFieldSet.Field later =
        UnknownFieldSet.Field.newBuilder()
            .addVarint(7)
            .addFixed64(8)
            .addLengthDelimited(data(9))
            .build();
    final int next = known.getDescriptorForType().getFields().size() + 1;
    return builder
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(next, later).build())
        .build();
  }

  private static boolean isRejected(Runnable decoding) {
    try {
      decoding.run();
      return false;
    } catch (IllegalArgumentException e) {
      return true;
    }
  }
}
