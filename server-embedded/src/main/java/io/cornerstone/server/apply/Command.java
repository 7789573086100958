package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.cornerstone.server.auth.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A command as stored in the log: the client's request in a small envelope.
 *
 * <p>The envelope consists of a format version (1 byte, value 1), the kind (varint), the request id
 * (8 bytes, little endian), the user (varint length, UTF-8) and the auth revision (varint). The
 * rest is the payload.
 *
 * @param requestId unique in the cluster; the member that received the request uses it to find the
 *     waiting caller
 * @param payload the encoded request message
 */
public record Command(long requestId, CommandKind kind, Identity identity, ByteString payload) {
  private static final byte VERSION = 1;

  /** Encodes the command for the log. */
  public ByteString encode() {
    final byte[] encoded = new byte[envelopeBytes() + payload.size()];
    final CodedOutputStream out = CodedOutputStream.newInstance(encoded);
    try {
      out.write(VERSION);
      out.writeUInt32NoTag(kind.number());
      out.writeFixed64NoTag(requestId);
      out.writeStringNoTag(identity.user());
      out.writeUInt64NoTag(identity.authRevision());
      out.writeRawBytes(payload);
    } catch (IOException e) {
      throw new UncheckedIOException("writing into an array of the right size", e);
    }
    return UnsafeByteOperations.unsafeWrap(encoded); // The array is not shared.
  }

  private int envelopeBytes() {
    return 1
        + CodedOutputStream.computeUInt32SizeNoTag(kind.number())
        + Long.BYTES
        + CodedOutputStream.computeStringSizeNoTag(identity.user())
        + CodedOutputStream.computeUInt64SizeNoTag(identity.authRevision());
  }

  /**
   * Decodes the output of {@link #encode}. The payload shares the memory of {@code bytes}.
   *
   * @throws MalformedCommandException if the bytes are not a valid command
   */
  public static Command decode(ByteString bytes) {
    if (bytes.isEmpty() || bytes.byteAt(0) != VERSION) {
      throw new MalformedCommandException(
          bytes.isEmpty() ? "no bytes" : "format version " + bytes.byteAt(0));
    }
    try {
      return decodeEnvelope(bytes.substring(1));
    } catch (IOException e) {
      throw new MalformedCommandException("broken envelope", e);
    }
  }

  private static Command decodeEnvelope(ByteString bytes) throws IOException {
    final CodedInputStream in = bytes.newCodedInput();
    final int number = in.readUInt32();
    final CommandKind kind =
        CommandKind.forNumber(number)
            .orElseThrow(() -> new MalformedCommandException("unknown kind " + number));
    final long requestId = in.readFixed64();
    final Identity identity = new Identity(in.readStringRequireUtf8(), in.readUInt64());
    return new Command(requestId, kind, identity, bytes.substring(in.getTotalBytesRead()));
  }
}
