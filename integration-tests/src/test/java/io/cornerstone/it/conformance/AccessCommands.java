package io.cornerstone.it.conformance;

import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.AuthDisableRequest;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthGrpc.AuthBlockingStub;
import io.cornerstone.protocol.wire.AuthRoleAddRequest;
import io.cornerstone.protocol.wire.AuthRoleDeleteRequest;
import io.cornerstone.protocol.wire.AuthRoleGetRequest;
import io.cornerstone.protocol.wire.AuthRoleGrantPermissionRequest;
import io.cornerstone.protocol.wire.AuthRoleListRequest;
import io.cornerstone.protocol.wire.AuthRoleRevokePermissionRequest;
import io.cornerstone.protocol.wire.AuthStatusRequest;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.protocol.wire.AuthUserGetRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthUserListRequest;
import io.cornerstone.protocol.wire.AuthUserRevokeRoleRequest;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.UserAddOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Commands for the Auth service. {@code login USER PASSWORD} sends the user's token with all
 * further commands. {@code as USER} returns to the last token of that user, {@code as ""} sends
 * none, and {@code token TEXT} sends the given one.
 */
final class AccessCommands {
  private final Target.Running target;
  private final Map<String, String> tokens = new HashMap<>(Map.of("", ""));

  AccessCommands(Target.Running target) {
    this.target = target;
  }

  List<String> run(Words words, Show show) {
    AuthBlockingStub auth = AuthGrpc.newBlockingStub(target.channel());
    return switch (words.command()) {
      case "login" -> {
        var response =
            auth.authenticate(
                AuthenticateRequest.newBuilder()
                    .setName(text(words, 1))
                    .setPassword(text(words, 2))
                    .build());
        tokens.put(text(words, 1), response.getToken());
        target.sendToken(response.getToken());
        yield show("login", response, response.getHeader(), show);
      }
      case "as" -> {
        target.sendToken(Objects.requireNonNull(tokens.get(text(words, 1))));
        yield List.of();
      }
      case "token" -> {
        target.sendToken(text(words, 1));
        yield List.of();
      }
      case "auth" -> auth(auth, words, show);
      case "user" -> user(auth, words, show);
      case "role" -> role(auth, words, show);
      default -> throw new IllegalArgumentException("no such command: " + words);
    };
  }

  private static String text(Words words, int index) {
    return words.bytesOrEmpty(index).toStringUtf8();
  }

  private static List<String> show(
      String command, Message response, ResponseHeader header, Show show) {
    boolean hasHeader =
        response.hasField(response.getDescriptorForType().findFieldByName("header"));
    return List.of(command + " " + show.header(hasHeader, header));
  }

  private static List<String> auth(AuthBlockingStub auth, Words words, Show show) {
    return switch (words.text(1)) {
      case "enable" -> {
        var response = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        yield show("enable", response, response.getHeader(), show);
      }
      case "disable" -> {
        var response = auth.authDisable(AuthDisableRequest.getDefaultInstance());
        yield show("disable", response, response.getHeader(), show);
      }
      case "status" -> {
        var response = auth.authStatus(AuthStatusRequest.getDefaultInstance());
        yield List.of(
            "status "
                + show.header(response.hasHeader(), response.getHeader())
                + " enabled="
                + response.getEnabled()
                + " auth-revision="
                + response.getAuthRevision());
      }
      default -> throw new IllegalArgumentException("no such command: " + words);
    };
  }

  private static List<String> user(AuthBlockingStub auth, Words words, Show show) {
    String name = text(words, 2);
    return switch (words.text(1)) {
      case "add" -> {
        AuthUserAddRequest.Builder request =
            AuthUserAddRequest.newBuilder().setName(name).setPassword(text(words, 3));
        if (words.has("-no-password")) {
          request.setOptions(UserAddOptions.newBuilder().setNoPassword(true));
        }
        var response = auth.userAdd(request.build());
        yield show("add", response, response.getHeader(), show);
      }
      case "delete" -> {
        var response = auth.userDelete(AuthUserDeleteRequest.newBuilder().setName(name).build());
        yield show("delete", response, response.getHeader(), show);
      }
      case "password" -> {
        var response =
            auth.userChangePassword(
                AuthUserChangePasswordRequest.newBuilder()
                    .setName(name)
                    .setPassword(text(words, 3))
                    .build());
        yield show("password", response, response.getHeader(), show);
      }
      case "grant" -> {
        var response =
            auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder()
                    .setUser(name)
                    .setRole(text(words, 3))
                    .build());
        yield show("grant", response, response.getHeader(), show);
      }
      case "revoke" -> {
        var response =
            auth.userRevokeRole(
                AuthUserRevokeRoleRequest.newBuilder()
                    .setName(name)
                    .setRole(text(words, 3))
                    .build());
        yield show("revoke", response, response.getHeader(), show);
      }
      case "get" -> {
        var response = auth.userGet(AuthUserGetRequest.newBuilder().setName(name).build());
        yield List.of("user roles=" + response.getRolesList());
      }
      case "list" -> {
        var response = auth.userList(AuthUserListRequest.getDefaultInstance());
        yield List.of("users " + response.getUsersList());
      }
      default -> throw new IllegalArgumentException("no such command: " + words);
    };
  }

  private static List<String> role(AuthBlockingStub auth, Words words, Show show) {
    String name = text(words, 2);
    return switch (words.text(1)) {
      case "add" -> {
        var response = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
        yield show("add", response, response.getHeader(), show);
      }
      case "delete" -> {
        var response = auth.roleDelete(AuthRoleDeleteRequest.newBuilder().setRole(name).build());
        yield show("delete", response, response.getHeader(), show);
      }
      case "grant" -> {
        AuthRoleGrantPermissionRequest.Builder request =
            AuthRoleGrantPermissionRequest.newBuilder().setName(name);
        if (words.count() > 2) {
          request.setPerm(
              Permission.newBuilder()
                  .setPermType(Permission.Type.valueOf(words.text(3).toUpperCase(Locale.ROOT)))
                  .setKey(words.bytes(4))
                  .setRangeEnd(words.bytesOrEmpty(5)));
        }
        var response = auth.roleGrantPermission(request.build());
        yield show("grant", response, response.getHeader(), show);
      }
      case "revoke" -> {
        var response =
            auth.roleRevokePermission(
                AuthRoleRevokePermissionRequest.newBuilder()
                    .setRole(name)
                    .setKey(words.bytes(3))
                    .setRangeEnd(words.bytesOrEmpty(4))
                    .build());
        yield show("revoke", response, response.getHeader(), show);
      }
      case "get" -> {
        List<String> lines = new ArrayList<>();
        var response = auth.roleGet(AuthRoleGetRequest.newBuilder().setRole(name).build());
        lines.add("role permissions=" + response.getPermCount());
        response.getPermList().forEach(permission -> lines.add("  " + permission(permission)));
        yield lines;
      }
      case "list" -> {
        var response = auth.roleList(AuthRoleListRequest.getDefaultInstance());
        yield List.of("roles " + response.getRolesList());
      }
      default -> throw new IllegalArgumentException("no such command: " + words);
    };
  }

  private static String permission(Permission permission) {
    return permission.getPermType()
        + " "
        + Show.bytes(permission.getKey())
        + " to "
        + Show.bytes(permission.getRangeEnd());
  }
}
