package demo;

import io.cornerstone.client.Client;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A Spring Cloud Gateway that derives its routes from discovery. It is also its own backend. */
@EnableAutoConfiguration
public class Gateway {
  private static final AtomicBoolean IS_NEXT_REBUILD_SLOW = new AtomicBoolean();
  private static final CompletableFuture<Route> SLOW_REBUILD = new CompletableFuture<>();

  @Bean
  RouteLocator slowRoutes() {
    return () ->
        IS_NEXT_REBUILD_SLOW.getAndSet(false) ? Mono.fromFuture(SLOW_REBUILD).flux() : Flux.empty();
  }

  public static void main(String[] arguments) throws Exception {
    Checks.run(
        Gateway.class,
        Gateway::check,
        "spring.config.import=optional:cornerstone:config/",
        "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true");
  }

  private static void check(ApplicationContext context) throws Exception {
    boolean hasNetty = ClassUtils.isPresent("io.grpc.netty.NettyChannelBuilder", null);
    Checks.require(
        "the filter JsonToGrpc is " + (hasNetty ? "on" : "off"),
        context.containsBean("jsonToGRPCFilterFactory") == hasNetty);

    var keys = context.getBean(Client.class).kv();
    String address = "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    for (String service : new String[] {"a later service", "a restarted service"}) {
      keys.put("services/orders/a", "{\"Addr\":\"" + address + "\"}").join();
      Checks.await(service + " gets a route", () -> status(address + "/orders/actuator") == 200);
      keys.delete("services/orders/a").join();
      Checks.await(
          "it loses the route when it stops", () -> status(address + "/orders/actuator") == 404);
    }

    IS_NEXT_REBUILD_SLOW.set(true);
    context.publishEvent(new RefreshRoutesEvent(context));
    keys.put("services/stock/a", "{\"Addr\":\"" + address + "\"}").join();
    Checks.await("a rebuild overtakes another", () -> status(address + "/stock/actuator") == 200);
    SLOW_REBUILD.complete(null);
    Checks.await(
        "the routes of the older one do not stay",
        () -> status(address + "/stock/actuator") == 200);

    keys.put("config/spring.cloud.gateway.server.webflux.default-filters[0]", "SetStatus=202")
        .join();
    Checks.await(
        "an imported change reaches the routes", () -> status(address + "/demo/actuator") == 202);
    Checks.await("the gateway is healthy", () -> status(address + "/actuator/health") == 200);
  }

  private static int status(String target) throws IOException {
    var request = (HttpURLConnection) URI.create("http://" + target).toURL().openConnection();
    try {
      return request.getResponseCode();
    } finally {
      request.disconnect();
    }
  }
}
