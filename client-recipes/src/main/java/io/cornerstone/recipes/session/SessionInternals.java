package io.cornerstone.recipes.session;

import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.function.Supplier;

/** Gives the other recipes the parts of a session that are not public. */
final class SessionInternals extends SessionAccess {
  @Override
  public <T> T attachment(Session session, Class<T> type, Supplier<? extends T> initial) {
    return session.attachments().get(type, initial);
  }

  @Override
  public <T> T attachment(SessionKeeper keeper, Class<T> type, Supplier<? extends T> initial) {
    return keeper.attachments().get(type, initial);
  }

  @Override
  public String takeSuffix(Session session) {
    return session.suffixes().take();
  }

  @Override
  public void returnSuffix(Session session, String suffix) {
    session.suffixes().giveBack(suffix);
  }

  @Override
  public boolean isInherited(Session session, String suffix) {
    return session.suffixes().isInherited(suffix);
  }

  @Override
  public void leaseIsGone(Session session) {
    session.leaseIsGone();
  }

  @Override
  public SessionExpiredException expired(Session session) {
    return session.expired();
  }
}
