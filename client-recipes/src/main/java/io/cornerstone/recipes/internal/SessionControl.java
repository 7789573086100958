package io.cornerstone.recipes.internal;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What recipes need of a {@link Session} beyond its public API. Thread-safe. */
public abstract class SessionControl {
  /** Set while the class {@link Session} is initialized, so before any session exists. */
  private static volatile @Nullable Function<Session, SessionControl> accessor;

  private static volatile @Nullable Keepers keepers;

  private final Map<Bytes, Object> lastWriters = new ConcurrentHashMap<>();
  private volatile @Nullable Describer describer;

  /** Starts a keeper that prepares each session before anybody else sees it. */
  public interface Keepers {
    SessionKeeper start(Client client, Duration ttl, Consumer<Session> prepare);
  }

  /** Called once, by {@link SessionKeeper}. */
  public static void registerKeepers(Keepers starter) {
    keepers = starter;
  }

  /** Starts a keeper whose sessions write {@linkplain Note notes}. */
  public static SessionKeeper keepDescribed(Client client, Duration ttl, Identity identity) {
    try {
      MethodHandles.lookup().ensureInitialized(SessionKeeper.class);
    } catch (IllegalAccessException e) {
      throw new AssertionError("the class is public", e);
    }
    Describer describer = new Describer(identity);
    return requireNonNull(keepers).start(client, ttl, session -> of(session).describer = describer);
  }

  /** Empty for a session that writes no notes. */
  final Optional<Describer> describer() {
    return Optional.ofNullable(describer);
  }

  /** For {@link Session} alone, which so shares a private field with other packages. */
  public static void register(Function<Session, SessionControl> controls) {
    accessor = controls;
  }

  /** The control of a session. */
  public static SessionControl of(Session session) {
    return requireNonNull(accessor).apply(session);
  }

  /**
   * Records who writes a key that several requests of the session share, until {@link #endWriting}.
   */
  public final void beginWriting(Bytes key, Object writer) {
    lastWriters.put(key, writer);
  }

  /** Returns false if a later writer has taken over the key, and with it its deletion. */
  @CanIgnoreReturnValue
  public final boolean endWriting(Bytes key, Object writer) {
    return lastWriters.remove(key, writer);
  }

  /**
   * Returns a unique key suffix: the lease id in hexadecimal and a number. Suffixes are reused
   * because deleted keys slow down range reads until the next compaction.
   */
  public abstract String takeSuffix();

  /** Makes a suffix available again, once no pending request can still change its key. */
  public abstract void returnSuffix(String suffix);

  /** Whether a key with this suffix belongs to the previous process of a resumed session. */
  public abstract boolean isInherited(String suffix);

  /** Ends the session, because the cluster has refused a request for lack of its lease. */
  public abstract void leaseIsGone();

  /** Creates the exception for operations that need the session after it has ended. */
  public abstract SessionExpiredException expired();
}
