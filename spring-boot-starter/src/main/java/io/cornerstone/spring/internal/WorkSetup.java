package io.cornerstone.spring.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.observe.micrometer.MicrometerInterceptor;
import io.cornerstone.recipes.observe.opentelemetry.OpenTelemetryInterceptor;
import io.cornerstone.spring.internal.methods.CallerContext;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;

/**
 * Gives the starter's coordinator the interceptors and the threads of the application.
 *
 * <p>Interceptors and the handlers of observations may need the coordinator, so it must not depend
 * on them. They are looked up when all singletons exist. Earlier work gets only the application's
 * interceptors, since a bean that runs it may itself be needed by the registry.
 */
public final class WorkSetup implements SmartInitializingSingleton {
  private static final WorkInterceptor NONE = WorkInterceptor.Invocation::proceed;

  private final ApplicationContext context;
  private volatile @Nullable WorkInterceptor complete;

  public WorkSetup(ApplicationContext context) {
    this.context = context;
  }

  public CoordinatorOptions applyTo(CoordinatorOptions options) {
    CoordinatorOptions wrapped = options.withInterceptor(new Late());
    return hasVirtualThreads() ? wrapped.withThreadFactory(virtualThreads()) : wrapped;
  }

  /** The factory of Spring lets its threads inherit thread-local values. */
  private static ThreadFactory virtualThreads() {
    ThreadFactory factory = Thread.ofVirtual().inheritInheritableThreadLocals(false).factory();
    return task -> {
      Thread thread = factory.newThread(task);
      // Without inheritance, it would have the system's loader.
      thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
      return thread;
    };
  }

  /** As Boot decides it, in a class that has another package in each version. */
  private boolean hasVirtualThreads() {
    return context
        .getEnvironment()
        .getProperty("spring.threads.virtual.enabled", Boolean.class, false);
  }

  @Override
  public void afterSingletonsInstantiated() {
    List<WorkInterceptor> own = ofApplication();
    // The span is outermost, so that the log lines of the other interceptors have its trace.
    complete = nest(own.stream().anyMatch(WorkSetup::traces) ? NONE : observations(), own);
  }

  private List<WorkInterceptor> ofApplication() {
    return context.getBeanProvider(WorkInterceptor.class).orderedStream().toList();
  }

  private static boolean traces(WorkInterceptor interceptor) {
    return interceptor instanceof MicrometerInterceptor
        || interceptor instanceof OpenTelemetryInterceptor;
  }

  /** Spring itself depends on micrometer-observation. */
  private WorkInterceptor observations() {
    ObservationRegistry registry = context.getBeanProvider(ObservationRegistry.class).getIfUnique();
    return registry == null ? NONE : new MicrometerInterceptor(registry);
  }

  private static WorkInterceptor nest(WorkInterceptor outermost, List<WorkInterceptor> inner) {
    return inner.stream().reduce(outermost, WorkInterceptor::around);
  }

  private final class Late implements WorkInterceptor {
    @Override
    public void intercept(Invocation work) throws Exception {
      // Only once runs on the thread of a caller. All other work shares pooled threads.
      boolean hasCaller = work.kind().equals("once");
      try (Registration _ = hasCaller ? () -> {} : CallerContext.ofNoCaller().enter()) {
        current().intercept(work);
      }
    }

    @Override
    public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
      return current().onPut(queue, ended);
    }

    private WorkInterceptor current() {
      WorkInterceptor known = complete;
      return known != null ? known : nest(NONE, ofApplication());
    }
  }
}
