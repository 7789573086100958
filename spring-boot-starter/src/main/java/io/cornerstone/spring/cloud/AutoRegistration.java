package io.cornerstone.spring.cloud;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.internal.Phases;
import io.cornerstone.spring.internal.ReadyStart;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;

/**
 * Registers this application when it is ready, hides it while it refuses traffic, and unregisters
 * it before the server drains. Spring Cloud's base class for this has no constructor that both of
 * its versions share.
 */
final class AutoRegistration
    implements AutoServiceRegistration,
        SmartLifecycle,
        Ordered,
        ApplicationListener<AvailabilityChangeEvent<?>> {
  private static final Log LOG = Log.of(AutoRegistration.class);

  private final ConfigurableApplicationContext context;
  private final ClusterServiceRegistry registry;
  private final Registration registration;
  private final Audience audience;
  private final Duration drainDelay;
  private final ReadyStart ready;

  private volatile boolean isRunning;

  @GuardedBy("this")
  private State state = State.IDLE;

  @GuardedBy("this")
  private boolean isRefusing;

  private enum State {
    /** The application is not ready, or has stopped. */
    IDLE,
    /** It has refused traffic ever since it became ready. */
    DUE,
    REGISTERED,
    /** The status is OUT_OF_SERVICE because of the readiness, and not by an operator's choice. */
    HIDDEN
  }

  /** The parts of the application that learn of the registration. */
  record Audience(
      List<RegistrationLifecycle<Registration>> hooks, ApplicationEventPublisher events) {
    static final Audience NONE = new Audience(List.of(), event -> {});
  }

  AutoRegistration(
      ConfigurableApplicationContext context,
      ClusterServiceRegistry registry,
      Registration registration,
      Audience audience,
      DiscoveryProperties properties) {
    this.context = context;
    this.registry = registry;
    this.registration = registration;
    this.audience = audience;
    this.drainDelay = properties.drainDelay();
    this.ready =
        ReadyStart.withWarning(
            context,
            "discovery does not list this instance yet, because its runners have not returned; if they never do, set cornerstone.discovery.await-ready=false",
            this::begin);
    if (!properties.awaitReady()) {
      ready.skipWaiting();
    }
  }

  @Override
  public void start() {
    if (registration.getPort() <= 0) {
      if (isInOutsideContainer()) {
        LOG.warn(
            "discovery does not list this instance, because the port of its servlet container is unknown; set cornerstone.discovery.port, or cornerstone.discovery.register=false");
      } else {
        LOG.debug("this application has no port, so it is not registered");
      }
      return;
    }
    isRunning = true;
    ready.start();
  }

  /**
   * Boot's own server reports a port, if only -1. The servlet context of a test is Spring's mock.
   */
  private boolean isInOutsideContainer() {
    return !context.getEnvironment().containsProperty("local.server.port")
        && context.containsBean("servletContext")
        && !context
            .getBean("servletContext")
            .getClass()
            .getName()
            .startsWith("org.springframework.");
  }

  private synchronized void begin() {
    state = State.DUE;
    followReadiness();
  }

  /** Comes first, so that a change which another listener makes in response is the last one. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
    if (event.getState() instanceof ReadinessState readiness) {
      isRefusing = readiness == ReadinessState.REFUSING_TRAFFIC;
      followReadiness();
    }
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  private synchronized void followReadiness() {
    if (state == State.DUE && !isRefusing) {
      register();
    } else if (state == State.REGISTERED && isRefusing && hasStatus("UP")) {
      state = State.HIDDEN;
      registry.setStatus(registration, "OUT_OF_SERVICE");
    } else if (state == State.HIDDEN && !isRefusing) {
      state = State.REGISTERED;
      if (hasStatus("OUT_OF_SERVICE")) {
        registry.setStatus(registration, "UP");
      }
    }
  }

  private boolean hasStatus(String status) {
    return status.equals(registry.getStatus(registration));
  }

  private synchronized void register() {
    state = State.REGISTERED;
    if (registration instanceof LocalRegistration local) {
      local.addManagementPort();
    }
    audience.events().publishEvent(new InstancePreRegisteredEvent(this, registration));
    audience.hooks().forEach(hook -> hook.postProcessBeforeStartRegister(registration));
    registry.register(registration);
    LOG.info(
        "registering {} at {}", registration.getServiceId(), InstanceCodec.address(registration));
    audience.hooks().forEach(hook -> hook.postProcessAfterStartRegister(registration));
    audience.events().publishEvent(new InstanceRegisteredEvent<>(this, registration));
  }

  @Override
  public void stop() {
    ready.cancel();
    isRunning = false;
    if (!leave()) {
      return;
    }
    try {
      audience.hooks().forEach(hook -> hook.postProcessBeforeStopRegister(registration));
    } finally {
      registry.deregister(registration);
    }
    audience.hooks().forEach(hook -> hook.postProcessAfterStopRegister(registration));
    try {
      TimeUnit.MILLISECONDS.sleep(TimeLimits.millis(drainDelay));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the instance was registered. */
  private synchronized boolean leave() {
    boolean wasRegistered = state == State.REGISTERED || state == State.HIDDEN;
    state = State.IDLE;
    return wasRegistered;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Phases.REGISTRATION;
  }
}
