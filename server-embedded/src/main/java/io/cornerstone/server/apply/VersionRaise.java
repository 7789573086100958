package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.refusal.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The payload of {@link CommandKind#VERSION_RAISE}: the version (8 bytes, big endian) and a
 * MemberListResponse. The store has an entry for the cluster version only after the first raise.
 *
 * @param checked the members whose versions the proposer has checked
 */
public record VersionRaise(int version, List<Member> checked) {
  /** The version of a cluster that was never raised. */
  public static final int FIRST = 1;

  /** The small map of the store that contains the cluster version. */
  public static final String BUCKET = "cluster";

  private static final ByteString KEY = ByteString.copyFromUtf8("version");

  /** Returns the cluster version in the entries of {@link #BUCKET}. */
  public static int stored(Map<ByteString, ByteString> bucket) {
    final ByteString value = bucket.get(KEY);
    return value == null ? FIRST : Math.toIntExact(Ids.decode(value));
  }

  /** Writes a cluster version above {@link #FIRST} to the store. */
  public static void store(Engine engine, int version) {
    engine.putState(BUCKET, KEY, Ids.encode(version));
  }

  public ByteString encode() {
    return Ids.encode(version)
        .concat(MemberListResponse.newBuilder().addAllMembers(checked).build().toByteString());
  }

  static VersionRaise decode(ByteString payload) {
    try {
      final List<Member> checked =
          MemberListResponse.parseFrom(payload.substring(Long.BYTES)).getMembersList();
      return new VersionRaise(Math.toIntExact(Ids.decode(payload)), checked);
    } catch (InvalidProtocolBufferException | IndexOutOfBoundsException | ArithmeticException e) {
      throw new MalformedCommandException("the payload does not match the kind", e);
    }
  }

  /**
   * Returns the cluster version after this command; it never falls.
   *
   * @throws RefusedException with UNHEALTHY, which callers may retry, if the members or their roles
   *     have changed since the check
   */
  int apply(Engine engine, int current, List<Member> members) {
    if (version <= current) {
      return current;
    }
    if (!roles(members).equals(roles(checked))) {
      throw new RefusedException(EtcdError.UNHEALTHY);
    }
    store(engine, version);
    return version;
  }

  private static Map<Long, Boolean> roles(List<Member> members) {
    return members.stream().collect(Collectors.toMap(Member::getID, Member::getIsLearner));
  }
}
