package io.cornerstone.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the merged ranges with a model that looks at every key of a small universe. */
class RightsPropertyTest {
  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final ByteString ENDLESS = ByteString.copyFrom(new byte[1]);

  /** All keys of up to three bytes; the bounds of ranges have at most two, without zero bytes. */
  private static final List<ByteString> UNIVERSE = keys(3, 0, 'a', 'b', 'c', 0xff);

  private static final List<ByteString> BOUNDS = keys(2, 'a', 'b', 'c', 0xff);

  private static List<ByteString> keys(int length, int... letters) {
    List<ByteString> keys = new ArrayList<>();
    List<ByteString> last = List.of(ByteString.EMPTY);
    for (int i = 0; i < length; i++) {
      List<ByteString> longer = new ArrayList<>();
      for (ByteString start : last) {
        for (int letter : letters) {
          longer.add(start.concat(ByteString.copyFrom(new byte[] {(byte) letter})));
        }
      }
      keys.addAll(longer);
      last = longer;
    }
    return keys;
  }

  @Test
  void aRangeIsPermittedIfEveryKeyInItIs() {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 3000; seed++) {
      Random random = new Random(seed);
      List<Permission> permissions = new ArrayList<>();
      for (int i = random.nextInt(6); i >= 0; i--) {
        permissions.add(permission(random));
      }
      Rights rights = Rights.of(permissions);
      for (int i = 0; i < 20; i++) {
        ByteString key = pick(random);
        ByteString end = end(random, key);
        assertThat(mayRead(rights, key, end))
            .as("seed %s: read %s to %s with %s", seed, key, end, permissions)
            .isEqualTo(model(permissions, Permission.Type.READ, key, end));
        assertThat(mayWrite(rights, key, end))
            .as("seed %s: write %s to %s with %s", seed, key, end, permissions)
            .isEqualTo(model(permissions, Permission.Type.WRITE, key, end));
      }
    }
  }

  private static Permission permission(Random random) {
    ByteString key = pick(random);
    return Permission.newBuilder()
        .setPermTypeValue(random.nextInt(3))
        .setKey(key)
        .setRangeEnd(end(random, key))
        .build();
  }

  private static ByteString pick(Random random) {
    return BOUNDS.get(random.nextInt(BOUNDS.size()));
  }

  private static ByteString end(Random random, ByteString key) {
    if (random.nextInt(10) == 0) {
      return ENDLESS;
    }
    ByteString end = pick(random);
    return ORDER.compare(key, end) < 0 ? end : ByteString.EMPTY;
  }

  private static boolean mayRead(Rights rights, ByteString key, ByteString end) {
    return passes(() -> rights.checkRead(key, end));
  }

  private static boolean mayWrite(Rights rights, ByteString key, ByteString end) {
    return passes(() -> rights.checkWrite(key, end));
  }

  private static boolean passes(Runnable check) {
    try {
      check.run();
      return true;
    } catch (RefusedException e) {
      return false;
    }
  }

  private static boolean model(
      List<Permission> permissions, Permission.Type type, ByteString key, ByteString end) {
    return UNIVERSE.stream()
            .filter(one -> isIn(one, key, end))
            .allMatch(one -> isGranted(permissions, type, one))
        // No key of the universe is above all bounds.
        && (!end.equals(ENDLESS) || hasEndless(permissions, type));
  }

  private static boolean isGranted(
      List<Permission> permissions, Permission.Type type, ByteString key) {
    return permissions.stream()
        .filter(permission -> includes(permission, type))
        .anyMatch(permission -> isIn(key, permission.getKey(), permission.getRangeEnd()));
  }

  private static boolean hasEndless(List<Permission> permissions, Permission.Type type) {
    return permissions.stream()
        .filter(permission -> includes(permission, type))
        .anyMatch(permission -> permission.getRangeEnd().equals(ENDLESS));
  }

  private static boolean includes(Permission permission, Permission.Type type) {
    return permission.getPermType() == type
        || permission.getPermType() == Permission.Type.READWRITE;
  }

  private static boolean isIn(ByteString one, ByteString key, ByteString end) {
    if (end.isEmpty()) {
      return one.equals(key);
    }
    return ORDER.compare(key, one) <= 0 && (end.equals(ENDLESS) || ORDER.compare(one, end) < 0);
  }
}
