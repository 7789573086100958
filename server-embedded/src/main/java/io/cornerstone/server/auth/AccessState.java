package io.cornerstone.server.auth;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthRoleGetResponse;
import io.cornerstone.protocol.wire.AuthRoleListResponse;
import io.cornerstone.protocol.wire.AuthStatusResponse;
import io.cornerstone.protocol.wire.AuthUserGetResponse;
import io.cornerstone.protocol.wire.AuthUserListResponse;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.Role;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Users, roles and permissions as of one position in the log. Immutable, but for the notice that a
 * later state has replaced it. While access control is off, every check passes. Failed checks throw
 * {@link RefusedException}.
 */
public final class AccessState {
  /** Both a user and a role. The role grants everything; the user must have it. */
  static final String ROOT = "root";

  /** Orders names by their UTF-8 bytes, as etcd does. */
  static final Comparator<String> NAME_ORDER =
      Comparator.comparing(
          ByteString::copyFromUtf8, ByteString.unsignedLexicographicalComparator());

  private static final Permission ALL_KEYS =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[1]))
          .build();

  private final boolean isEnabled;
  private final long revision;
  // Neither map is changed after the construction.
  private final Map<String, Account> accounts;
  private final Map<String, Role> roles;
  private final Set<Runnable> listeners = Collections.synchronizedSet(new LinkedHashSet<>());
  private volatile boolean isOutdated;

  AccessState(
      boolean isEnabled, long revision, Map<String, Account> accounts, Map<String, Role> roles) {
    this.isEnabled = isEnabled;
    this.revision = revision;
    this.accounts = accounts;
    this.roles = roles;
  }

  public boolean isEnabled() {
    return isEnabled;
  }

  /** Grows with each change of users, roles and permissions. */
  public long revision() {
    return revision;
  }

  /**
   * Runs a listener once when a later state is published: on the apply thread, or at once if that
   * has happened. The listener must not block or throw.
   *
   * @return removes the listener
   */
  public Runnable whenOutdated(Runnable listener) {
    listeners.add(listener);
    if (isOutdated) {
      outdate();
    }
    return () -> listeners.remove(listener);
  }

  /** Tells the listeners that a later state is published. */
  public void outdate() {
    isOutdated = true;
    for (Runnable listener : List.copyOf(listeners)) {
      if (listeners.remove(listener)) {
        listener.run();
      }
    }
  }

  Map<String, Account> accounts() {
    return accounts;
  }

  Map<String, Role> roles() {
    return roles;
  }

  /**
   * Returns the rights of a caller. Refused with USER_EMPTY, AUTH_OLD_REVISION, or
   * PERMISSION_DENIED if there is no such user.
   */
  public Rights rights(Identity caller) {
    if (!isEnabled || caller.equals(Identity.SERVER)) {
      return Rights.ALL;
    }
    checkCurrent(caller);
    final Account account = accounts.get(caller.user());
    if (account == null) {
      throw new RefusedException(EtcdError.PERMISSION_DENIED);
    }
    return account.rights();
  }

  /**
   * Checks that the caller has credentials from after the last change. Refused with USER_EMPTY or
   * AUTH_OLD_REVISION.
   */
  void checkCurrent(Identity caller) {
    checkLogin(caller);
    refuseIf(
        isEnabled && !caller.equals(Identity.SERVER) && caller.authRevision() < revision,
        EtcdError.AUTH_OLD_REVISION);
  }

  /** Checks that the caller has credentials of any kind. Refused with USER_EMPTY. */
  public void checkLogin(Identity caller) {
    refuseIf(isEnabled && caller.authRevision() == 0, EtcdError.USER_EMPTY);
  }

  /**
   * Checks that the caller has the role root. Unlike {@link #rights}, accepts credentials from
   * before the last change, since an administrator makes several changes in a row; but none that
   * are older than the user's password. Refused with USER_EMPTY, USER_NOT_FOUND, AUTH_OLD_REVISION
   * or PERMISSION_DENIED.
   */
  public void checkRoot(Identity caller) {
    if (!isEnabled || caller.equals(Identity.SERVER)) {
      return;
    }
    refuseIf(caller.user().isEmpty(), EtcdError.USER_EMPTY);
    final Account account = accounts.get(caller.user());
    if (account == null) {
      throw new RefusedException(EtcdError.USER_NOT_FOUND);
    }
    refuseIf(caller.authRevision() < account.credentialsSince(), EtcdError.AUTH_OLD_REVISION);
    refuseIf(!account.rights().hasAll(), EtcdError.PERMISSION_DENIED);
  }

  /** Whether {@link #rights} would return all rights; cheaper than checking each of many keys. */
  boolean hasAllRights(Identity caller) {
    final Account account = accounts.get(caller.user());
    return caller.equals(Identity.SERVER)
        || (account != null && account.rights().hasAll() && caller.authRevision() >= revision);
  }

  /**
   * Renews an identity that was checked earlier in the same call. Refused with INVALID_AUTH_TOKEN
   * if the user has another password since, or was created again.
   */
  public Identity renewed(Identity checked) {
    final Account account = accounts.get(checked.user());
    refuseIf(
        account != null && checked.authRevision() < account.credentialsSince(),
        EtcdError.INVALID_AUTH_TOKEN);
    return new Identity(checked.user(), revision);
  }

  /**
   * Returns the bcrypt hash of a user's password; empty if no password is valid, or if there is no
   * such user. Refused with AUTH_NOT_ENABLED or NO_PASSWORD_USER.
   */
  public ByteString passwordHash(String user) {
    refuseIf(!isEnabled, EtcdError.AUTH_NOT_ENABLED);
    final Account account = accounts.get(user);
    refuseIf(
        account != null && account.user().getOptions().getNoPassword(), EtcdError.NO_PASSWORD_USER);
    return account == null ? ByteString.EMPTY : account.user().getPassword();
  }

  /** Returns the users whose logins are not valid in this state, although they were before. */
  public List<String> loggedOutSince(AccessState before) {
    return before.accounts.entrySet().stream()
        .filter(old -> isOther(old.getValue(), accounts.get(old.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isOther(Account before, @Nullable Account now) {
    return now == null || now.credentialsSince() != before.credentialsSince();
  }

  /**
   * Needs no login, since an issuer of tokens has none before it knows the revision. The response
   * has no header, like the others below.
   */
  public AuthStatusResponse status() {
    return AuthStatusResponse.newBuilder().setEnabled(isEnabled).setAuthRevision(revision).build();
  }

  /** Answers a request of the role root. */
  public AuthUserListResponse listUsers(Identity caller) {
    checkRoot(caller);
    return AuthUserListResponse.newBuilder().addAllUsers(sorted(accounts.keySet())).build();
  }

  /** Answers a request of the role root. */
  public AuthRoleListResponse listRoles(Identity caller) {
    checkRoot(caller);
    return AuthRoleListResponse.newBuilder().addAllRoles(sorted(roles.keySet())).build();
  }

  private static List<String> sorted(Collection<String> names) {
    return names.stream().sorted(NAME_ORDER).toList();
  }

  /** Answers a request of the role root, or of the user itself. */
  public AuthUserGetResponse user(String name, Identity caller) {
    checkLogin(caller);
    if (!caller.user().equals(name)) {
      checkRoot(caller);
    }
    final Account account = accounts.get(name);
    if (account == null) {
      throw new RefusedException(EtcdError.USER_NOT_FOUND);
    }
    return AuthUserGetResponse.newBuilder().addAllRoles(account.user().getRolesList()).build();
  }

  /** Answers a request of the role root, or of a user with the role. */
  public AuthRoleGetResponse role(String name, Identity caller) {
    checkLogin(caller);
    final Account own = accounts.get(caller.user());
    if (own == null || !own.user().getRolesList().contains(name)) {
      checkRoot(caller);
    }
    final Role role = roles.get(name);
    if (role == null) {
      throw new RefusedException(EtcdError.ROLE_NOT_FOUND);
    }
    return AuthRoleGetResponse.newBuilder()
        .addAllPerm(name.equals(ROOT) ? List.of(ALL_KEYS) : role.getKeyPermissionList())
        .build();
  }

  static void refuseIf(boolean isWrong, EtcdError error) {
    if (isWrong) {
      throw new RefusedException(error);
    }
  }
}
