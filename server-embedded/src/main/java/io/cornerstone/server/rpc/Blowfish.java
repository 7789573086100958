package io.cornerstone.server.rpc;

import java.math.BigInteger;
import java.nio.ByteBuffer;

/** The Blowfish cipher with the expensive key schedule of {@link Bcrypt}, which the JDK lacks. */
final class Blowfish {
  private static final int ROUNDS = 16;
  private static final int SUBKEYS = ROUNDS + 2;
  private static final int BOX_WORDS = 256;
  private static final int STATE_WORDS = SUBKEYS + 4 * BOX_WORDS;
  private static final int SALT_WORDS = 4;
  private static final int[] NO_SALT = new int[SALT_WORDS];
  private static final int[] INITIAL_STATE = fractionOfPi();

  /** The subkeys, followed by the four S-boxes. */
  private final int[] state = INITIAL_STATE.clone();

  private Blowfish() {}

  /** Runs the key schedule, with two to the power of {@code cost} rounds. */
  static Blowfish withExpensiveKey(byte[] key, byte[] salt, int cost) {
    int[] keyWords = repeat(key);
    int[] saltWords = repeat(salt);
    Blowfish cipher = new Blowfish();
    cipher.expand(keyWords, saltWords);
    for (long round = 0; round < 1L << cost; round++) {
      cipher.expand(keyWords, NO_SALT);
      cipher.expand(saltWords, NO_SALT);
    }
    return cipher;
  }

  /** Encrypts each block of eight bytes by itself. */
  byte[] encrypt(byte[] blocks) {
    ByteBuffer in = ByteBuffer.wrap(blocks);
    ByteBuffer out = ByteBuffer.allocate(blocks.length);
    while (in.hasRemaining()) {
      out.putLong(encrypt(in.getLong()));
    }
    return out.array();
  }

  private long encrypt(long block) {
    int left = (int) (block >>> 32) ^ state[0];
    int right = (int) block;
    for (int round = 1; round < ROUNDS; round += 2) {
      right ^= mix(left) ^ state[round];
      left ^= mix(right) ^ state[round + 1];
    }
    return block(right ^ state[ROUNDS + 1], left);
  }

  private int mix(int half) {
    int first = state[SUBKEYS + (half >>> 24)];
    int second = state[SUBKEYS + BOX_WORDS + (half >>> 16 & 0xff)];
    int third = state[SUBKEYS + 2 * BOX_WORDS + (half >>> 8 & 0xff)];
    int fourth = state[SUBKEYS + 3 * BOX_WORDS + (half & 0xff)];
    return ((first + second) ^ third) + fourth;
  }

  /** Mixes a key into the subkeys, then replaces the whole state by a chain of encryptions. */
  private void expand(int[] key, int[] salt) {
    for (int i = 0; i < SUBKEYS; i++) {
      state[i] ^= key[i];
    }
    long block = 0;
    for (int i = 0; i < STATE_WORDS; i += 2) {
      block = encrypt(block ^ block(salt[i % SALT_WORDS], salt[i % SALT_WORDS + 1]));
      state[i] = (int) (block >>> 32);
      state[i + 1] = (int) block;
    }
  }

  private static long block(int left, int right) {
    return (long) left << 32 | Integer.toUnsignedLong(right);
  }

  /** Repeats or cuts bytes to one word for each subkey. */
  private static int[] repeat(byte[] bytes) {
    int[] words = new int[SUBKEYS];
    for (int i = 0; i < SUBKEYS * Integer.BYTES; i++) {
      int word = i / Integer.BYTES;
      words[word] = words[word] << 8 | Byte.toUnsignedInt(bytes[i % bytes.length]);
    }
    return words;
  }

  /** Blowfish starts with the binary digits of pi after the point. This is Machin's formula. */
  private static int[] fractionOfPi() {
    int bits = (STATE_WORDS + 2) * Integer.SIZE; // Two more words absorb the rounding errors.
    BigInteger pi = arccot(5, bits).shiftLeft(4).subtract(arccot(239, bits).shiftLeft(2));
    int[] words = new int[STATE_WORDS];
    ByteBuffer.wrap(pi.toByteArray()).position(1).asIntBuffer().get(words); // Skips the 3.
    return words;
  }

  /** Returns the arc tangent of 1/x, with this number of bits after the point. */
  private static BigInteger arccot(int x, int bits) {
    BigInteger step = BigInteger.valueOf((long) -x * x);
    BigInteger power = BigInteger.ONE.shiftLeft(bits).divide(BigInteger.valueOf(x));
    BigInteger sum = BigInteger.ZERO;
    for (int n = 1; power.signum() != 0; n += 2) {
      sum = sum.add(power.divide(BigInteger.valueOf(n)));
      power = power.divide(step);
    }
    return sum;
  }
}
