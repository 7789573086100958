package io.cornerstone.server.http;

import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The JSON gateway: offers every method of the API as an HTTP POST with a JSON body below {@code
 * /v3/}. Invokes the gRPC handlers and their interceptors directly, without another connection.
 */
final class Gateway {
  private static final String ROOT = "/v3/";
  private static final String OLD_ROOT = "/v3beta/";
  private static final Map<String, String> METHODS = methods();

  private final MethodLookup lookup;

  /**
   * @param lookup finds a method by its full gRPC name; returns null if the server does not have it
   */
  Gateway(MethodLookup lookup) {
    this.lookup = lookup;
  }

  void addTo(Routes routes) {
    METHODS.forEach((path, method) -> {
      Route route = Route.any(exchange -> call(exchange, method));
      routes.add(ROOT + path, route);
      routes.add(OLD_ROOT + path, route);
    });
    Route unknown = Route.any(exchange -> refuse(exchange, Status.NOT_FOUND, "Not Found"));
    routes.addBelow(ROOT, unknown);
    routes.addBelow(OLD_ROOT, unknown);
  }

  /** Returns the paths below the root, mapped to full gRPC method names. */
  static Map<String, String> paths() {
    return METHODS;
  }

  private RequestBody call(Exchange exchange, String method) {
    if (!exchange.method().equals("POST")) {
      return refuse(exchange, Status.UNIMPLEMENTED, "Method Not Allowed");
    }
    ServerMethodDefinition<?, ?> definition = lookup.find(method);
    return definition == null
        ? refuse(exchange, Status.UNIMPLEMENTED, "unknown method " + method)
        : GatewayCall.begin(definition, exchange);
  }

  private static RequestBody refuse(Exchange exchange, Status status, String message) {
    exchange.respond(
        GatewayStatus.httpStatus(status.getCode()),
        Exchange.JSON,
        GatewayStatus.body(status.withDescription(message)).toString());
    return RequestBody.IGNORED;
  }

  private static Map<String, String> methods() {
    Map<String, String> methods = new LinkedHashMap<>();
    add(methods, "etcdserverpb.KV", "kv/", "Range Put DeleteRange Txn");
    methods.put("kv/compaction", "etcdserverpb.KV/Compact");
    methods.put("watch", "etcdserverpb.Watch/Watch");
    for (String name : new String[] {"Grant", "Revoke", "KeepAlive", "TimeToLive", "Leases"}) {
      methods.put("lease/" + lower(name), "etcdserverpb.Lease/Lease" + name);
    }
    for (String name : new String[] {"Revoke", "TimeToLive", "Leases"}) {
      methods.put("kv/lease/" + lower(name), "etcdserverpb.Lease/Lease" + name);
    }
    for (String name : new String[] {"Add", "Remove", "Update", "List", "Promote"}) {
      methods.put("cluster/member/" + lower(name), "etcdserverpb.Cluster/Member" + name);
    }
    add(
        methods,
        "etcdserverpb.Maintenance",
        "maintenance/",
        "Alarm Status Defragment Hash HashKV Snapshot Downgrade");
    methods.put("maintenance/transfer-leadership", "etcdserverpb.Maintenance/MoveLeader");
    addAuth(methods);
    add(methods, "v3lockpb.Lock", "lock/", "Lock Unlock");
    add(methods, "v3electionpb.Election", "election/", "Campaign Proclaim Leader Observe Resign");
    return Map.copyOf(methods);
  }

  private static void addAuth(Map<String, String> methods) {
    String service = "etcdserverpb.Auth/";
    for (String name : new String[] {"Enable", "Disable", "Status"}) {
      methods.put("auth/" + lower(name), service + "Auth" + name);
    }
    methods.put("auth/authenticate", service + "Authenticate");
    for (String name : new String[] {"Add", "Get", "List", "Delete"}) {
      methods.put("auth/user/" + lower(name), service + "User" + name);
      methods.put("auth/role/" + lower(name), service + "Role" + name);
    }
    methods.put("auth/user/changepw", service + "UserChangePassword");
    methods.put("auth/user/grant", service + "UserGrantRole");
    methods.put("auth/user/revoke", service + "UserRevokeRole");
    methods.put("auth/role/grant", service + "RoleGrantPermission");
    methods.put("auth/role/revoke", service + "RoleRevokePermission");
  }

  private static void add(
      Map<String, String> methods, String service, String directory, String names) {
    for (String name : names.split(" ")) {
      methods.put(directory + lower(name), service + "/" + name);
    }
  }

  private static String lower(String name) {
    return name.toLowerCase(java.util.Locale.ROOT);
  }
}
