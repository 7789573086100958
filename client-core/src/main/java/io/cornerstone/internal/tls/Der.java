package io.cornerstone.internal.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Encodes values in DER (ITU-T X.690), the binary format of certificates and keys. */
public final class Der {
  public static final int OCTETS = 0x04;
  public static final int OID = 0x06;
  public static final int SEQUENCE = 0x30;

  /** Dates from 2050 on have another type (RFC 5280, 4.1.2.5). */
  private static final Instant LONG_YEARS = Instant.parse("2050-01-01T00:00:00Z");

  private static final DateTimeFormatter SHORT_TIME = utc("yyMMddHHmmss'Z'");
  private static final DateTimeFormatter LONG_TIME = utc("yyyyMMddHHmmss'Z'");

  private Der() {}

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern).withZone(ZoneOffset.UTC);
  }

  /** Encodes a value that consists of these parts, which are concatenated. */
  public static byte[] value(int tag, byte[]... parts) {
    final ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    final ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(tag);
    writeLength(all, content.size());
    all.writeBytes(content.toByteArray());
    return all.toByteArray();
  }

  private static void writeLength(ByteArrayOutputStream out, int length) {
    if (length < 0x80) {
      out.write(length);
      return;
    }
    final int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
    out.write(0x80 | bytes);
    for (int i = bytes - 1; i >= 0; i--) {
      out.write(length >>> (8 * i));
    }
  }

  public static byte[] sequence(byte[]... parts) {
    return value(SEQUENCE, parts);
  }

  public static byte[] set(byte[] part) {
    return value(0x31, part);
  }

  /** Encodes an explicitly tagged value. */
  public static byte[] tagged(int number, byte[] part) {
    return value(0xa0 | number, part);
  }

  public static byte[] integer(BigInteger number) {
    return value(0x02, number.toByteArray());
  }

  public static byte[] integer(long number) {
    return integer(BigInteger.valueOf(number));
  }

  public static byte[] isTrue() {
    return value(0x01, new byte[] {(byte) 0xff});
  }

  public static byte[] nothing() {
    return value(0x05);
  }

  public static byte[] octets(byte[] bytes) {
    return value(OCTETS, bytes);
  }

  /** Encodes a bit string of whole bytes. */
  public static byte[] bits(byte[] bytes) {
    return value(0x03, new byte[1], bytes);
  }

  /** Encodes a bit string of at most eight named bits, of which the first one is the highest. */
  public static byte[] namedBits(int bits) {
    final int unused = Integer.numberOfTrailingZeros(bits);
    return value(0x03, new byte[] {(byte) unused, (byte) bits});
  }

  public static byte[] text(String text) {
    return value(0x0c, text.getBytes(UTF_8));
  }

  public static byte[] time(Instant time) {
    return time.isBefore(LONG_YEARS)
        ? value(0x17, SHORT_TIME.format(time).getBytes(UTF_8))
        : value(0x18, LONG_TIME.format(time).getBytes(UTF_8));
  }

  /** Encodes an object identifier, such as {@code 2.5.4.3}. */
  public static byte[] oid(String dotted) {
    final String[] numbers = dotted.split("\\.", -1);
    final ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.write(40 * Integer.parseInt(numbers[0]) + Integer.parseInt(numbers[1]));
    for (int i = 2; i < numbers.length; i++) {
      final int number = Integer.parseInt(numbers[i]);
      for (int shift = 28; shift > 0; shift -= 7) {
        if (number >>> shift != 0) {
          content.write(0x80 | (number >>> shift));
        }
      }
      content.write(number & 0x7f);
    }
    return value(OID, content.toByteArray());
  }

  /** A decoded value; {@code whole} is its encoding. */
  public record Element(int tag, byte[] content, byte[] whole) {}

  /**
   * Reads the next value.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static Element read(ByteBuffer in) {
    final int start = in.position();
    if (in.remaining() < 2) {
      throw new IllegalArgumentException("truncated value");
    }
    final int tag = in.get() & 0xff;
    int length = in.get() & 0xff;
    if (length >= 0x80) {
      final int bytes = length & 0x7f;
      if (bytes == 0 || bytes > 3 || bytes > in.remaining()) {
        throw new IllegalArgumentException("malformed length");
      }
      length = 0;
      for (int i = 0; i < bytes; i++) {
        length = (length << 8) | (in.get() & 0xff);
      }
    }
    if (length > in.remaining()) {
      throw new IllegalArgumentException("truncated value");
    }
    final byte[] content = new byte[length];
    in.get(content);
    final byte[] whole = new byte[in.position() - start];
    in.get(start, whole);
    return new Element(tag, content, whole);
  }
}
