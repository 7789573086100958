package io.cornerstone.spring.cloud;

import io.cornerstone.spring.internal.Phases;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Registers this application after its web server has started, and unregisters it before the server
 * drains. Spring Cloud's base class for this has no constructor that both of its versions share.
 */
final class AutoRegistration implements AutoServiceRegistration, SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(AutoRegistration.class);

  private final ClusterServiceRegistry registry;
  private final Registration registration;
  private final List<RegistrationLifecycle<Registration>> hooks;
  private final ApplicationEventPublisher events;
  private final Duration drainDelay;

  private volatile boolean isRegistered;

  AutoRegistration(
      ClusterServiceRegistry registry,
      Registration registration,
      List<RegistrationLifecycle<Registration>> hooks,
      ApplicationEventPublisher events,
      Duration drainDelay) {
    this.registry = registry;
    this.registration = registration;
    this.hooks = hooks;
    this.events = events;
    this.drainDelay = drainDelay;
  }

  @Override
  public void start() {
    if (registration.getPort() <= 0) {
      LOG.debug("this application has no port, so it is not registered");
      return;
    }
    if (registration instanceof LocalRegistration local) {
      local.addManagementPort();
    }
    events.publishEvent(new InstancePreRegisteredEvent(this, registration));
    hooks.forEach(hook -> hook.postProcessBeforeStartRegister(registration));
    registry.register(registration);
    isRegistered = true;
    LOG.info(
        "registering {} at {}", registration.getServiceId(), InstanceCodec.address(registration));
    hooks.forEach(hook -> hook.postProcessAfterStartRegister(registration));
    events.publishEvent(new InstanceRegisteredEvent<>(this, registration));
  }

  @Override
  public void stop() {
    isRegistered = false;
    try {
      hooks.forEach(hook -> hook.postProcessBeforeStopRegister(registration));
    } finally {
      registry.deregister(registration);
    }
    hooks.forEach(hook -> hook.postProcessAfterStopRegister(registration));
    try {
      TimeUnit.MILLISECONDS.sleep(drainDelay.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return isRegistered;
  }

  @Override
  public int getPhase() {
    return Phases.REGISTRATION;
  }
}
