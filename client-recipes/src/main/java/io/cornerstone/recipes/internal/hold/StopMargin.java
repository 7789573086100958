package io.cornerstone.recipes.internal.hold;

import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;

/**
 * The time before the possible end of a session at which its work is stopped.
 *
 * @param time zero if only the {@linkplain HeldWork#marginFor margin of each hold} applies
 */
public record StopMargin(Duration time) {
  static Duration of(Session session) {
    return SessionAccess.get()
        .attachment(session, StopMargin.class, () -> new StopMargin(Duration.ZERO))
        .time();
  }
}
