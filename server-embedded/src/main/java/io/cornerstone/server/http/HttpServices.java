package io.cornerstone.server.http;

import com.google.gson.JsonObject;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.metrics.ServerMetrics;
import io.cornerstone.server.rpc.ServerVersion;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The HTTP/1.1 endpoints of a port. */
public final class HttpServices {
  private static final String INSTANCE_CHECK = "instance";

  private final Routes routes = new Routes();
  private final HttpRules rules;
  private final HttpLoad load;
  private final MemoryBudget memory;

  private HttpServices(HttpRules rules, MemoryBudget memory) {
    this.memory = memory;
    this.load = new HttpLoad(memory);
    this.rules = rules;
  }

  /**
   * Creates all endpoints for one member.
   *
   * @param methods finds a gRPC method by its full name; returns null if the server does not have
   *     it
   */
  public HttpServices(
      MemberApi member, MethodLookup methods, ServerMetrics metrics, HttpRules rules) {
    this(rules, member.limits().memory());
    addMetrics(member, metrics);
    addVersion();
    new Gateway(methods).addTo(routes);
  }

  /** Creates all endpoints except the JSON gateway. */
  public static HttpServices withoutGateway(
      MemberApi member, ServerMetrics metrics, HttpRules rules) {
    HttpServices services = metricsAlone(member, metrics, rules);
    services.addVersion();
    return services;
  }

  /** Creates the metrics and health endpoints only. */
  public static HttpServices metricsAlone(
      MemberApi member, ServerMetrics metrics, HttpRules rules) {
    HttpServices services = new HttpServices(rules, member.limits().memory());
    services.addMetrics(member, metrics);
    return services;
  }

  /**
   * Creates the health and metrics endpoints of an instance that has no member. It is always alive.
   *
   * @param readiness gives the reason why it is not ready, or an empty string
   */
  public static HttpServices withoutMember(
      Supplier<String> readiness, Supplier<String> metrics, HttpRules rules) {
    HttpServices services = new HttpServices(rules, new MemoryBudget(MemoryBudget.BYTES_MIN));
    services.routes.add("/livez", Route.get(exchange -> health(exchange, "")));
    services.routes.add("/readyz", Route.get(exchange -> health(exchange, readiness.get())));
    services.routes.add("/metrics", Route.get(exchange -> metrics(exchange, metrics)));
    return services;
  }

  private static RequestBody health(Exchange exchange, String wrong) {
    if (wrong.isEmpty()) {
      exchange.respond(200, Exchange.TEXT, "ok\n");
    } else {
      exchange.respond(503, Exchange.TEXT, "[-]" + INSTANCE_CHECK + " failed: " + wrong + "\n");
    }
    return RequestBody.IGNORED;
  }

  /**
   * Adds the check of a member's instance to {@code /readyz}, before the first connection.
   *
   * @param needsLeader false to leave out the check that fails without a leader
   */
  public void addReadiness(
      MemberApi member, ServerMetrics metrics, Supplier<String> readiness, boolean needsLeader) {
    new HealthRoutes(new HealthChecks(member), metrics.health())
        .addReadiness(
            routes,
            INSTANCE_CHECK,
            () -> CompletableFuture.completedFuture(readiness.get()),
            needsLeader);
  }

  private void addMetrics(MemberApi member, ServerMetrics metrics) {
    new HealthRoutes(new HealthChecks(member), metrics.health()).addTo(routes);
    routes.add("/metrics", Route.get(exchange -> metrics(exchange, metrics::text)));
  }

  private void addVersion() {
    routes.add("/version", Route.get(HttpServices::version));
  }

  /**
   * Adds the endpoints of an extension. Call it before the first connection.
   *
   * @param guard wraps their handler
   */
  public void add(HttpExtension extension, UnaryOperator<Route.Handler> guard) {
    AtomicLong unsentBytes = new AtomicLong();
    routes.addBelow(
        extension.directory(),
        Route.any(
            guard.apply(exchange -> HttpCall.receive(exchange, extension, unsentBytes, memory))));
  }

  /** Returns the budget in which the connections count. */
  public ClientMemory clients() {
    return memory.clients();
  }

  /** Creates the handler for a new connection. */
  public ChannelHandler newConnection() {
    return new HttpConnection(routes, rules, load);
  }

  private static RequestBody metrics(Exchange exchange, Supplier<String> text) {
    exchange.respond(200, ServerMetrics.CONTENT_TYPE, text.get());
    return RequestBody.IGNORED;
  }

  private static RequestBody version(Exchange exchange) {
    JsonObject body = new JsonObject();
    body.addProperty("etcdserver", ServerVersion.SERVER);
    body.addProperty("etcdcluster", ServerVersion.CLUSTER + ".0");
    body.addProperty("storage", ServerVersion.STORAGE);
    exchange.respond(200, Exchange.JSON, body.toString());
    return RequestBody.IGNORED;
  }
}
