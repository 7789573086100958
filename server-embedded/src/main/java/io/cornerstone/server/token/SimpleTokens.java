package io.cornerstone.server.token;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.ServerLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tokens in etcd's simple format: 16 random letters, a dot, and an index of the log. Every member
 * keeps them in memory, so they do not survive a restart. A token expires when it has not been used
 * for its lifetime.
 *
 * <p>A check reads one entry of a concurrent map and takes no lock. There is no timer: each login
 * also examines a few tokens that were queued at least one lifetime ago, which removes expired
 * tokens faster than new ones arrive. A user has at most {@link #TOKENS_PER_USER_MAX} tokens. A
 * further login replaces an old token of the same user, so logins of one user never end the
 * sessions of another.
 */
public final class SimpleTokens implements Tokens {
  static final int TOKENS_PER_USER_MAX = 10_000;

  private static final ServerLog log = ServerLog.of(SimpleTokens.class);
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final int LETTERS_PER_TOKEN = 16;
  private static final int EXAMINED_PER_LOGIN = 8;

  /** A use is recorded at most this many times per lifetime; a write per use would be slower. */
  private static final int RECORDED_USES = 128;

  private final Clock clock;
  private final RandomGenerator random;
  private final long lifeNanos;
  private final long precisionNanos;
  private final ConcurrentHashMap<String, Session> sessions = new ConcurrentHashMap<>();

  // Only logins and revocations take this lock.
  private final Object lock = new Object();

  /** All sessions, ordered by {@link Session#queuedNanos}. */
  @GuardedBy("lock")
  private final Set<Session> queue = new LinkedHashSet<>();

  /** The sessions of each user, in the same order. */
  @GuardedBy("lock")
  private final Map<String, Set<Session>> byUser = new HashMap<>();

  /** A token that is known on this member. */
  private static final class Session {
    final String token;
    final String user;
    long queuedNanos; // Guarded by the lock.
    volatile long usedNanos;

    Session(String token, String user, long nowNanos) {
      this.token = token;
      this.user = user;
      this.queuedNanos = nowNanos;
      this.usedNanos = nowNanos;
    }
  }

  /**
   * @param ttl time without use after which a token expires
   * @param random source of the letters; must be unpredictable in production
   */
  public SimpleTokens(Duration ttl, Clock clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
    this.precisionNanos = ttl.toNanos() / RECORDED_USES;
    this.lifeNanos = ttl.toNanos() + precisionNanos; // Counts from the last recorded use.
  }

  @Override
  public String create(String user, long authRevision, long appliedIndex) {
    final StringBuilder token = new StringBuilder(LETTERS_PER_TOKEN + Long.BYTES);
    for (int i = 0; i < LETTERS_PER_TOKEN; i++) {
      token.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return token.append('.').append(appliedIndex).toString();
  }

  @Override
  public boolean needActivation() {
    return true;
  }

  @Override
  public void activate(String token, String user) {
    final long now = clock.monotonicNanos();
    synchronized (lock) {
      removeExpired(now);
      remove(sessions.get(token));
      final Set<Session> own = byUser.getOrDefault(user, Set.of());
      if (own.size() >= TOKENS_PER_USER_MAX) {
        remove(leastUsed(own, now));
      }
      final Session session = new Session(token, user, now);
      queue.add(session);
      byUser.computeIfAbsent(user, name -> new LinkedHashSet<>()).add(session);
      sessions.put(token, session);
    }
    log.debug("token activated: user={} token={}", user, Fingerprint.of(token));
  }

  @Override
  public void revoke(String user) {
    synchronized (lock) {
      for (Session session : byUser.getOrDefault(user, Set.of())) {
        queue.remove(session);
        sessions.remove(session.token);
      }
      byUser.remove(user);
    }
  }

  @Override
  public void revokeAll() {
    synchronized (lock) {
      sessions.clear();
      queue.clear();
      byUser.clear();
    }
  }

  /** A simple token carries no auth revision: it counts as issued for the current one. */
  @Override
  public Optional<Identity> identify(String token, long current) {
    final Session session = sessions.get(token);
    if (session == null) {
      return Optional.empty();
    }
    final long now = clock.monotonicNanos();
    final long unusedNanos = now - session.usedNanos;
    if (unusedNanos > lifeNanos) {
      return Optional.empty(); // A later login removes it.
    }
    if (unusedNanos > precisionNanos) {
      session.usedNanos = now;
    }
    return Optional.of(new Identity(session.user, current));
  }

  /** The number of tokens in memory, including expired ones. */
  int size() {
    return sessions.size();
  }

  @GuardedBy("lock")
  private void removeExpired(long now) {
    for (int i = 0; i < EXAMINED_PER_LOGIN && !queue.isEmpty(); i++) {
      final Session oldest = queue.iterator().next();
      if (now - oldest.queuedNanos <= lifeNanos) {
        return;
      }
      if (now - oldest.usedNanos > lifeNanos) {
        remove(oldest);
      } else {
        requeue(oldest, now);
      }
    }
  }

  /** Returns an old session of a user, if possible one that was not used since it was queued. */
  @GuardedBy("lock")
  private Session leastUsed(Set<Session> own, long now) {
    Session oldest = own.iterator().next();
    for (int i = 0; i < EXAMINED_PER_LOGIN && oldest.usedNanos - oldest.queuedNanos > 0; i++) {
      requeue(oldest, now);
      oldest = own.iterator().next();
    }
    return oldest;
  }

  @GuardedBy("lock")
  private void requeue(Session session, long now) {
    final Set<Session> own = byUser.getOrDefault(session.user, Set.of());
    queue.remove(session);
    own.remove(session);
    session.queuedNanos = now;
    queue.add(session);
    own.add(session);
  }

  @GuardedBy("lock")
  private void remove(@Nullable Session session) {
    if (session == null) {
      return;
    }
    sessions.remove(session.token);
    queue.remove(session);
    final Set<Session> own = byUser.getOrDefault(session.user, Set.of());
    own.remove(session);
    if (own.isEmpty()) {
      byUser.remove(session.user);
    }
  }
}
