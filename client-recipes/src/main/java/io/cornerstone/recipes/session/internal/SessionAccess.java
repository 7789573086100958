package io.cornerstone.recipes.session.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import java.lang.invoke.MethodHandles;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link Session} that only the recipes may use, because a wrong call can end
 * or mix up holds. That class registers the implementation when it is initialized.
 */
public abstract class SessionAccess {
  private static volatile @Nullable SessionAccess instance;

  /** Called once, by {@link Session}. */
  public static void register(SessionAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link Session} has not been used yet. */
  public static SessionAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Session.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Session is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /**
   * The object of a class that is attached to the session, or else to its keeper.
   *
   * @param initial makes the object for this session if there is none. If several threads make one
   *     at the same time, they all get the same.
   */
  public abstract <T> T attachment(Session session, Class<T> type, Supplier<? extends T> initial);

  /** The object of a class that is attached to the keeper. All its sessions inherit it. */
  public abstract <T> T attachment(
      SessionKeeper keeper, Class<T> type, Supplier<? extends T> initial);

  /**
   * Returns a unique key suffix: the lease id in hexadecimal, as in etcd's own recipes, and a
   * number. Return it with {@link #returnSuffix} once its key is deleted.
   *
   * <p>Suffixes are reused because deleted keys slow down range reads until the next compaction.
   */
  public abstract String takeSuffix(Session session);

  /**
   * Makes a suffix available again. Call it once per {@link #takeSuffix}, and only if no pending
   * request can still change the key.
   */
  public abstract void returnSuffix(Session session, String suffix);

  /** Whether a key with this suffix belongs to the previous process of a resumed session. */
  public abstract boolean isInherited(Session session, String suffix);

  /** Ends the session. For recipes whose request was refused because the lease does not exist. */
  public abstract void leaseIsGone(Session session);

  /** Creates the exception for operations that need the session after it has ended. */
  public abstract SessionExpiredException expired(Session session);
}
