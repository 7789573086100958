package io.cornerstone.server.auth;

import static io.cornerstone.server.auth.AccessState.ROOT;
import static io.cornerstone.server.auth.AccessState.refuseIf;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthDisableResponse;
import io.cornerstone.protocol.wire.AuthEnableResponse;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserAddResponse;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordResponse;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteResponse;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleResponse;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleResponse;
import io.cornerstone.protocol.wire.AuthenticateResponse;
import io.cornerstone.protocol.wire.Role;
import io.cornerstone.protocol.wire.User;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The replicated users and whether access control is on; {@link Roles} changes the roles. Stored in
 * the engine. Only the apply thread makes changes, any thread reads the published state. A refused
 * change throws {@link RefusedException} and has no effect. Responses have no header.
 */
public final class AccessRegistry {
  private final AccessStore store;
  private volatile AccessState state;

  private AccessRegistry(Engine engine) {
    this.store = new AccessStore(engine);
    this.state = store.read();
  }

  public static AccessRegistry open(Engine engine) {
    return new AccessRegistry(engine);
  }

  /** The state after the last applied command. Any thread. */
  public AccessState state() {
    return state;
  }

  /**
   * Reads for a caller, and refuses the result if users or permissions have changed meanwhile. Any
   * thread.
   *
   * @param check throws if the caller may not read this; not called while access control is off
   */
  public <T> T read(Identity caller, Consumer<RequestCheck> check, Supplier<T> read) {
    final AccessState before = state;
    if (before.isEnabled()) {
      check.accept(new RequestCheck(before, caller, RequestCheck.LeaseKeys.NONE));
    }
    final T result = read.get();
    final AccessState after = state;
    if (after != before) {
      after.checkLogin(caller);
      refuseIf(after.isEnabled() && !caller.equals(Identity.SERVER), EtcdError.AUTH_OLD_REVISION);
    }
    return result;
  }

  /** Switches access control on. Refused with ROOT_USER_NOT_EXIST or ROOT_ROLE_NOT_EXIST. */
  public AuthEnableResponse enable() {
    if (!state.isEnabled()) {
      final Account root = state.accounts().get(ROOT);
      if (root == null) {
        throw new RefusedException(EtcdError.ROOT_USER_NOT_EXIST);
      }
      refuseIf(!root.rights().hasAll(), EtcdError.ROOT_ROLE_NOT_EXIST);
      store.putEnabled(true);
      replace(new AccessState(true, state.revision(), state.accounts(), state.roles()));
    }
    return AuthEnableResponse.getDefaultInstance();
  }

  /** Switches access control off. */
  public AuthDisableResponse disable() {
    if (state.isEnabled()) {
      store.putEnabled(false);
      replace(new AccessState(false, state.revision(), state.accounts(), state.roles()));
      publish(state.accounts(), state.roles());
    }
    return AuthDisableResponse.getDefaultInstance();
  }

  /**
   * Confirms a login. Refused with AUTH_NOT_ENABLED, AUTH_FAILED if there is no such user, or
   * AUTH_OLD_REVISION if its password has changed since it was checked.
   */
  public AuthenticateResponse logIn(Login login) {
    refuseIf(!state.isEnabled(), EtcdError.AUTH_NOT_ENABLED);
    final Account account = state.accounts().get(login.user());
    if (account == null) {
      throw new RefusedException(EtcdError.AUTH_FAILED);
    }
    refuseIf(login.authRevision() < account.credentialsSince(), EtcdError.AUTH_OLD_REVISION);
    return AuthenticateResponse.newBuilder().setToken(login.token()).build();
  }

  /** Refused with USER_EMPTY or USER_ALREADY_EXIST. */
  public AuthUserAddResponse addUser(AuthUserAddRequest request) {
    refuseIf(request.getName().isEmpty(), EtcdError.USER_EMPTY);
    refuseIf(state.accounts().containsKey(request.getName()), EtcdError.USER_ALREADY_EXIST);
    final boolean hasPassword = !request.getOptions().getNoPassword();
    putUser(
        User.newBuilder()
            .setName(ByteString.copyFromUtf8(request.getName()))
            .setPassword(hasPassword ? hash(request.getHashedPassword()) : ByteString.EMPTY)
            .setOptions(request.getOptions()) // Also if there are none: etcd relies on it.
            .build(),
        state.revision() + 1);
    return AuthUserAddResponse.getDefaultInstance();
  }

  /** Decodes a hash in base64. Refused with NO_PASSWORD_USER, as in etcd. */
  private static ByteString hash(String base64) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      throw new RefusedException(EtcdError.NO_PASSWORD_USER);
    }
  }

  /** Refused with USER_NOT_FOUND, or INVALID_AUTH_MGMT for root while access control is on. */
  public AuthUserDeleteResponse deleteUser(AuthUserDeleteRequest request) {
    refuseIf(state.isEnabled() && request.getName().equals(ROOT), EtcdError.INVALID_AUTH_MGMT);
    account(request.getName());
    store.removeUser(request.getName());
    final Map<String, Account> accounts = new HashMap<>(state.accounts());
    accounts.remove(request.getName());
    publish(accounts, state.roles());
    return AuthUserDeleteResponse.getDefaultInstance();
  }

  /** Refused with USER_NOT_FOUND. */
  public AuthUserChangePasswordResponse changePassword(AuthUserChangePasswordRequest request) {
    final User user = account(request.getName()).user();
    final boolean hasPassword = !user.getOptions().getNoPassword();
    putUser(
        user.toBuilder()
            .setPassword(hasPassword ? hash(request.getHashedPassword()) : ByteString.EMPTY)
            .build(),
        state.revision() + 1);
    return AuthUserChangePasswordResponse.getDefaultInstance();
  }

  /** Refused with USER_NOT_FOUND or ROLE_NOT_FOUND. The role root need not exist. */
  public AuthUserGrantRoleResponse grantRole(AuthUserGrantRoleRequest request) {
    final Account account = account(request.getUser());
    final String role = request.getRole();
    refuseIf(!role.equals(ROOT) && !state.roles().containsKey(role), EtcdError.ROLE_NOT_FOUND);
    final List<String> roles = new ArrayList<>(account.user().getRolesList());
    if (!roles.contains(role)) {
      roles.add(role);
      roles.sort(AccessState.NAME_ORDER);
      putUser(withRoles(account.user(), roles), account.credentialsSince());
    }
    return AuthUserGrantRoleResponse.getDefaultInstance();
  }

  /**
   * Refused with USER_NOT_FOUND, ROLE_NOT_GRANTED, or INVALID_AUTH_MGMT for the role root of the
   * user root while access control is on.
   */
  public AuthUserRevokeRoleResponse revokeRole(AuthUserRevokeRoleRequest request) {
    final boolean isRoots = request.getName().equals(ROOT) && request.getRole().equals(ROOT);
    refuseIf(state.isEnabled() && isRoots, EtcdError.INVALID_AUTH_MGMT);
    final Account account = account(request.getName());
    final List<String> roles = new ArrayList<>(account.user().getRolesList());
    refuseIf(!roles.remove(request.getRole()), EtcdError.ROLE_NOT_GRANTED);
    putUser(withRoles(account.user(), roles), account.credentialsSince());
    return AuthUserRevokeRoleResponse.getDefaultInstance();
  }

  private static User withRoles(User user, List<String> roles) {
    return user.toBuilder().clearRoles().addAllRoles(roles).build();
  }

  private Account account(String name) {
    final Account account = state.accounts().get(name);
    if (account == null) {
      throw new RefusedException(EtcdError.USER_NOT_FOUND);
    }
    return account;
  }

  private void putUser(User user, long credentialsSince) {
    final Account account =
        new Account(user, credentialsSince, AccessStore.rights(user, state.roles()));
    store.put(account);
    final Map<String, Account> accounts = new HashMap<>(state.accounts());
    accounts.put(user.getName().toStringUtf8(), account);
    publish(accounts, state.roles());
  }

  /** Inserts or replaces a role, and updates the rights of its users. */
  void putRole(Role role) {
    store.put(role);
    final String name = role.getName().toStringUtf8();
    final Map<String, Role> roles = new HashMap<>(state.roles());
    roles.put(name, role);
    final Map<String, Account> accounts = new HashMap<>(state.accounts());
    accounts.replaceAll((user, account) ->
        account.user().getRolesList().contains(name)
            ? new Account(
                account.user(),
                account.credentialsSince(),
                AccessStore.rights(account.user(), roles))
            : account);
    publish(accounts, roles);
  }

  /** Removes a role, also from all users. */
  void removeRole(String name) {
    store.removeRole(name);
    final Map<String, Role> roles = new HashMap<>(state.roles());
    roles.remove(name);
    final Map<String, Account> accounts = new HashMap<>(state.accounts());
    accounts.replaceAll((user, account) -> without(name, account, roles));
    publish(accounts, roles);
  }

  private Account without(String role, Account account, Map<String, Role> roles) {
    final List<String> left = new ArrayList<>(account.user().getRolesList());
    if (!left.remove(role)) {
      return account;
    }
    final User user = withRoles(account.user(), left);
    final Account changed =
        new Account(user, account.credentialsSince(), AccessStore.rights(user, roles));
    store.put(changed);
    return changed;
  }

  private void publish(Map<String, Account> accounts, Map<String, Role> roles) {
    final long revision = state.revision() + 1;
    store.putRevision(revision);
    replace(new AccessState(state.isEnabled(), revision, accounts, roles));
  }

  private void replace(AccessState next) {
    final AccessState before = state;
    state = next;
    before.outdate();
  }
}
