package io.cornerstone.client.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Converts {@link Bytes} to wire bytes and back without a copy.
 *
 * <p>A public method that returned the internal array would make {@link Bytes} mutable. Therefore
 * the access goes through this internal class, where {@link Bytes} registers an implementation when
 * it is loaded.
 */
public abstract class BytesAccess {
  private static volatile @Nullable BytesAccess instance;

  /** Called once, by {@link Bytes}. */
  public static void register(BytesAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link Bytes} has not been used yet. */
  public static BytesAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Bytes.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Bytes is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /** The internal array. Callers must not write to it. */
  public abstract byte[] array(Bytes bytes);

  /** Wraps an array, which must not change afterwards. */
  public abstract Bytes wrap(byte[] array);
}
