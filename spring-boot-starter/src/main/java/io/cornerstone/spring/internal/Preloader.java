package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.recipes.Coordinator;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Loads the classes of gRPC, Netty and protobuf on another core while Spring reads its bean
 * definitions. Nothing waits for it, and it creates no state that a bean uses.
 */
final class Preloader implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
  private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    Environment environment = event.getEnvironment();
    if (Runtime.getRuntime().availableProcessors() > 1
        && !"false".equalsIgnoreCase(environment.getProperty("cornerstone.enabled"))
        && !Boolean.parseBoolean(environment.getProperty("spring.backgroundpreinitializer.ignore"))
        && HAS_BEGUN.compareAndSet(false, true)) {
      Thread thread = new Thread(Preloader::tryToLoad, "cornerstone-preload");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void tryToLoad() {
    try {
      Loader.load();
    } catch (RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(Preloader.class)
          .debug("the classes were not loaded; the creation of the client reports why", e);
    }
  }

  /** A class of its own, so that the main thread links none of those that it names. */
  static final class Loader {
    private Loader() {}

    static void load() {
      Client closed = GrpcClient.preload();
      Coordinator.of(closed).close();
    }
  }

  /** After logging is set up, since the libraries create their loggers. */
  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER + 1;
  }
}
