package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.spring.QueueErrorHandler;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.internal.Shutdown;
import io.cornerstone.spring.internal.Threads;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A method with {@link QueueListener}. */
final class ListenerMethod implements BackgroundMethod {
  private static final Log LOG = Log.of(ListenerMethod.class);

  /** These keep the fields of any JSON object. */
  private static final Set<String> TREES =
      Set.of(
          Map.class.getName(),
          "com.fasterxml.jackson.databind.JsonNode",
          "tools.jackson.databind.JsonNode",
          "com.google.gson.JsonElement");

  /** Recognizes a postponement as the worker does. */
  private static final Attempts ATTEMPTS =
      Attempts.upTo(0, PermanentFailureException.class)
          .postponedBy(PostponeException.class, PostponeException::delay);

  private final Method method;
  private final String queueName;
  private final int concurrency;
  private final QueueOptions options;
  private final boolean takesDelivery;
  private final Type payloadType;
  private final String errorHandler;

  ListenerMethod(
      Class<?> beanType, Method method, QueueListener annotation, Environment environment) {
    Methods.requireInterceptable(QueueListener.class, method);
    if (SuspendMethods.parameters(method).size() != 1 || !Methods.isProcedure(method)) {
      throw Methods.refused(
          QueueListener.class, method, "the method must take one parameter and return void");
    }
    Methods.requireOwnCalls(
        QueueListener.class, method, beanType, "items would be done without being handled");
    Attributes attributes = new Attributes(QueueListener.class, method, environment);
    this.method = method;
    this.queueName = attributes.read(annotation.value(), Attributes::fixedName);
    this.concurrency = attributes.read(annotation.concurrency(), Attributes::concurrency);
    this.options =
        attributes.queueOptions(
            annotation.deliveriesMax(),
            annotation.backoff(),
            annotation.backoffMax(),
            annotation.timeout(),
            annotation.prefetch());
    this.errorHandler = attributes.read(annotation.errorHandler(), String::trim);
    Type parameter = Methods.firstParameter(method, beanType);
    this.takesDelivery = method.getParameterTypes()[0] == Delivery.class;
    if (!takesDelivery) {
      this.payloadType = parameter;
    } else if (parameter instanceof ParameterizedType delivery) {
      this.payloadType = delivery.getActualTypeArguments()[0];
    } else {
      throw Methods.refused(
          QueueListener.class, method, "the Delivery needs the type of its payload");
    }
    ListenerPayloads.warnIfUnreadable(QueueListener.class, method, payloadType, Delivery.class);
  }

  @Override
  public Map<String, Object> settings() {
    return Map.of("concurrency", concurrency);
  }

  @Override
  public String name() {
    return queueName;
  }

  /**
   * Items have no type, so either listener of a queue gets each of them, and reads it as its own.
   */
  void checkSharing(ListenerMethod other) {
    ResolvableType mine = ResolvableType.forType(payloadType);
    ResolvableType theirs = ResolvableType.forType(other.payloadType);
    if (mine.isAssignableFrom(theirs) && theirs.isAssignableFrom(mine)) {
      return;
    }
    String problem =
        "The queue %s has the listeners %s for %s, and %s for %s. Each item goes to either of them, whatever its type, and can lose its fields."
            .formatted(
                queueName,
                ClassUtils.getQualifiedMethodName(other.method),
                theirs,
                ClassUtils.getQualifiedMethodName(method),
                mine);
    String remedy = "Give each type a queue of its own, or let one listener handle all items.";
    if (!canStandFor(mine, theirs) && !canStandFor(theirs, mine)) {
      throw new SetupException(problem, remedy);
    }
    LOG.warn("{} {}", problem, remedy);
  }

  private static boolean canStandFor(ResolvableType general, ResolvableType special) {
    return general.isAssignableFrom(special) || TREES.contains(general.toClass().getName());
  }

  /** Ends the start now, and not at the first failure. */
  void requireErrorHandler(BeanFactory beans) {
    if (!errorHandler.isEmpty()
        && !(beans.containsBean(errorHandler)
            && beans.isTypeMatch(errorHandler, QueueErrorHandler.class))) {
      throw Methods.refused(
          QueueListener.class, method, "there is no QueueErrorHandler bean named " + errorHandler);
    }
  }

  @Override
  public Supplier<Registration> bind(ConfigurableListableBeanFactory beans, String beanName) {
    BeanCall target = new BeanCall(beans, beanName, method);
    QueueErrorHandler onError =
        errorHandler.isEmpty()
            ? (item, failure) -> ReflectionUtils.rethrowException(failure)
            : beans.getBean(errorHandler, QueueErrorHandler.class);
    Codec<Object> codec = ListenerPayloads.codec(beans, payloadType);
    Shutdown shutdown = beans.getBean(Shutdown.class);
    Worker.Handler<Object> handler =
        item -> {
          try (Registration loader = Threads.useLoader(beans.getBeanClassLoader());
              Registration state = target.isolate()) {
            HeldCall call = new HeldCall();
            call.run(
                item,
                () ->
                    target.invoke(
                        takesDelivery ? call.watch(Delivery.class, item) : item.payload()));
            finish(call, item, onError, shutdown);
          }
          return List.of();
        };
    return new ListenerWorkers(beans, queueName, codec, options, concurrency, handler);
  }

  /**
   * A call that was stopped bypasses the error handler, since its exception follows from the stop.
   * So does a postponement, which is no failure.
   */
  private static void finish(
      HeldCall call, Delivery<?> item, QueueErrorHandler onError, Shutdown shutdown)
      throws Exception {
    try {
      var _ = call.outcome();
    } catch (Throwable e) {
      if (e instanceof Exception failure
          && !(e instanceof InterruptedException)
          && !Thread.currentThread().isInterrupted()
          && !call.isStopped()
          && ATTEMPTS.postponement(e).isEmpty()
          && !shutdown.hasBegun()
          && item.isHeld()) {
        onError.handle(item, failure);
      } else {
        ReflectionUtils.rethrowException(e);
      }
    }
  }
}
