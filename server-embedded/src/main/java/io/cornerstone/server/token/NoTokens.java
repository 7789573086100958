package io.cornerstone.server.token;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Optional;

/** Refuses every login and every token. Users can still be identified by client certificates. */
public final class NoTokens implements Tokens {
  @Override
  public String create(String user, long authRevision, long appliedIndex) {
    throw new RefusedException(EtcdError.AUTH_FAILED);
  }

  @Override
  public boolean needActivation() {
    return false;
  }

  @Override
  public void activate(String token, String user) {}

  @Override
  public void revoke(String user) {}

  @Override
  public void revokeAll() {}

  @Override
  public Optional<Identity> identify(String token, long current) {
    return Optional.empty();
  }
}
