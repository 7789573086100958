package io.cornerstone.cli.proxy.port;

import com.google.gson.JsonObject;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.http.Exchange;
import io.cornerstone.server.http.HttpConnection;
import io.cornerstone.server.http.HttpLoad;
import io.cornerstone.server.http.HttpRules;
import io.cornerstone.server.http.RequestBody;
import io.cornerstone.server.http.Route;
import io.cornerstone.server.http.Routes;
import io.cornerstone.server.metrics.ServerMetrics;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The HTTP/1.1 endpoints of a proxy: metrics and health, each also below {@code /proxy}. */
public final class ProxyPages {
  private static final HttpRules RULES = new HttpRules(Set.of(), Set.of(), 1 << 10);

  private final Routes routes = new Routes();
  private final HttpLoad load = new HttpLoad(new MemoryBudget(MemoryBudget.BYTES_MIN));

  /**
   * @param health finds out why the proxy is unhealthy; the reason is empty if it is healthy
   */
  public ProxyPages(ProxyMetrics metrics, Supplier<CompletableFuture<String>> health) {
    for (String directory : List.of("/", "/proxy/")) {
      routes.add(directory + "metrics", Route.get(exchange -> metrics(exchange, metrics)));
      routes.add(directory + "health", Route.get(exchange -> health(exchange, health.get())));
    }
  }

  /** Creates the handler for a new connection. */
  public ChannelHandler newConnection() {
    return new HttpConnection(routes, RULES, load);
  }

  private static RequestBody metrics(Exchange exchange, ProxyMetrics metrics) {
    exchange.respond(200, ServerMetrics.CONTENT_TYPE, metrics.text());
    return RequestBody.IGNORED;
  }

  private static RequestBody health(Exchange exchange, CompletableFuture<String> check) {
    var _ =
        check.thenAcceptAsync(
            reason -> {
              JsonObject body = new JsonObject();
              body.addProperty("health", Boolean.toString(reason.isEmpty()));
              body.addProperty("reason", reason);
              exchange.respond(reason.isEmpty() ? 200 : 503, Exchange.TEXT, body.toString());
            },
            exchange.loop());
    return RequestBody.IGNORED;
  }
}
