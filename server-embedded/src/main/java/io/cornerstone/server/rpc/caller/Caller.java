package io.cornerstone.server.rpc.caller;

import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The user behind a call with credentials. */
public final class Caller {
  private final MemberApi member;
  private final Function<AccessState, Identity> login;

  /** Set at the begin of the call, for its first operation; null afterwards. */
  private volatile @Nullable Identity found;

  /**
   * @param login finds the identity while access control is on, or throws a RefusedException
   */
  public Caller(MemberApi member, Function<AccessState, Identity> login) {
    this.member = member;
    this.login = login;
  }

  /**
   * Returns the identity as of now, since credentials expire while a stream is open.
   *
   * @throws RefusedException INVALID_AUTH_TOKEN
   */
  public Identity identity() {
    Identity known = found;
    found = null;
    return known == null ? find() : known;
  }

  private Identity find() {
    return find(member.access());
  }

  private Identity find(AccessState access) {
    return access.isEnabled() ? login.apply(access) : Identity.NONE;
  }

  /** Finds the identity for an operation that follows at once. */
  Identity identityAhead() {
    Identity ahead = find();
    found = ahead;
    return ahead;
  }

  /**
   * Returns the caller for the rest of a long call, which continues when the token expires. Each
   * operation is still checked against the permissions at its time.
   */
  public Caller kept() {
    AccessState now = member.access();
    try {
      Identity checked = find(now);
      boolean isValid = checked.authRevision() >= now.revision();
      return isValid ? new Caller(member, access -> access.renewed(checked)) : this;
    } catch (RefusedException e) {
      return this; // Its first operation fails with the same error.
    }
  }
}
