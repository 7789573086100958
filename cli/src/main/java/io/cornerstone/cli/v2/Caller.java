package io.cornerstone.cli.v2;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.Rights;

/**
 * The v3 user behind a request. Permissions apply to the whole tree, since index and events are
 * shared by all nodes.
 *
 * @param token empty without a login
 */
record Caller(String token, Identity identity) {
  static final Caller ANONYMOUS = new Caller("", Identity.NONE);

  /** Removes expired nodes. */
  static final Caller SERVER = new Caller("", Identity.SERVER);

  private static final ByteString FROM = ByteString.copyFromUtf8(Layout.ROOT);
  private static final ByteString UNTIL = ByteString.copyFromUtf8(Layout.end(Layout.ROOT));

  /** Throws a {@code RefusedException} unless the caller may read the tree now. */
  void checkRead(AccessState access) {
    rights(access).checkRead(FROM, UNTIL);
  }

  /** Also requires the permission to read, since responses contain previous values. */
  void checkWrite(AccessState access) {
    checkRead(access);
    rights(access).checkWrite(FROM, UNTIL);
  }

  private Rights rights(AccessState access) {
    return access.rights(token.isEmpty() ? identity : access.renewed(identity));
  }

  @Override
  public String toString() {
    return identity.user(); // Without the token.
  }
}
