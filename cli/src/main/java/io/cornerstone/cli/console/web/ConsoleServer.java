package io.cornerstone.cli.console.web;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.cornerstone.internal.tls.CipherSuites;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;

/**
 * A running console, on the JDK's HTTP server. Each request blocks one thread of a bounded pool;
 * when the pool and its queue are full, the server closes the connection.
 */
public final class ConsoleServer implements AutoCloseable {
  private static final int THREADS_MAX = 64;
  private static final int QUEUED_MAX = 256;
  private static final long SWEEP_SECONDS = 10;

  private final HttpServer server;
  private final Logins logins;
  private final URI url;
  private final ExecutorService requests;
  private final ScheduledExecutorService sweeper = Executors.newSingleThreadScheduledExecutor();

  private ConsoleServer(HttpServer server, Logins logins, URI url) {
    this.server = server;
    this.logins = logins;
    this.url = url;
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            THREADS_MAX, THREADS_MAX, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUED_MAX));
    pool.allowCoreThreadTimeOut(true);
    this.requests = pool;
  }

  /**
   * Starts a console. On loopback, the cluster need not be reachable.
   *
   * @param log gets a line for each kind of refused request
   * @throws IOException if the address cannot be used
   * @throws IllegalArgumentException if the address needs a login, but access control is off
   */
  public static ConsoleServer start(
      ConsoleSettings settings, InstantSource clock, Consumer<String> log) throws IOException {
    Logins logins = new Logins(settings.client(), settings.needsLogin(), clock);
    try {
      if (settings.needsLogin() && !logins.hasAccessControl()) {
        String off = " needs a login, but access control is off in the cluster";
        throw new IllegalArgumentException(
            settings.isLoopback()
                ? "--public-url" + off + ConsoleSettings.UNLESS_GUARDED
                : "an address other than loopback" + off);
      }
      HttpServer server = bind(settings);
      String scheme = settings.tls().isPresent() ? "https" : "http";
      String name = settings.address().getHostString();
      String host = name.contains(":") ? "[" + name + "]" : name;
      List<String> hosts = new ArrayList<>(settings.allowedHosts());
      if (!settings.address().getAddress().isAnyLocalAddress()) {
        hosts.add(0, host.equals("[0:0:0:0:0:0:0:1]") ? "[::1]" : host);
      }
      String authority = (hosts.isEmpty() ? "localhost" : hosts.get(0)) + ":";
      AccessToken token = settings.needsToken() ? AccessToken.random() : AccessToken.NONE;
      URI url =
          URI.create(scheme + "://" + authority + server.getAddress().getPort() + token.root());
      ConsoleServer console = new ConsoleServer(server, logins, url);
      Api api = new Api(settings.allowsWrites(), THREADS_MAX / 2);
      RequestGuard guard = new RequestGuard(scheme, hosts, settings.publicUrl());
      console.serve(new Router(settings, guard, token, logins, api, new RefusalLog(clock, log)));
      return console;
    } catch (IOException | RuntimeException e) {
      logins.close();
      throw e;
    }
  }

  private static HttpServer bind(ConsoleSettings settings) throws IOException {
    if (settings.tls().isEmpty()) {
      return HttpServer.create(settings.address(), 0);
    }
    HttpsServer server = HttpsServer.create(settings.address(), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(settings.tls().get()) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters accepted = getSSLContext().getDefaultSSLParameters();
            accepted.setCipherSuites(
                CipherSuites.withForwardSecrecy(List.of(accepted.getCipherSuites())));
            connection.setSSLParameters(accepted);
          }
        });
    return server;
  }

  private void serve(Router router) {
    server.createContext("/", router);
    server.setExecutor(requests);
    server.start();
    Future<?> _ =
        sweeper.scheduleWithFixedDelay(
            logins::sweep, SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns the address to open in a browser. It is a secret if it has a token. */
  public URI url() {
    return url;
  }

  @Override
  public void close() {
    server.stop(0);
    sweeper.shutdownNow();
    requests.shutdownNow();
    logins.close();
  }
}
