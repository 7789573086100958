package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.LeaderOnly;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.UnderLock;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/** A method with {@link QueueListener}. */
final class ListenerMethod {
  private final Method method;
  private final String queueName;
  private final int concurrency;
  private final QueueOptions options;
  private final boolean takesDelivery;
  private final Type payloadType;

  ListenerMethod(
      Class<?> beanType, Method method, QueueListener annotation, Environment environment) {
    Methods.requireInterceptable(QueueListener.class, method);
    if (method.getParameterCount() != 1 || method.getReturnType() != void.class) {
      throw Methods.refused(
          QueueListener.class, method, "the method must take one parameter and return void");
    }
    UnderLock lock = AnnotatedElementUtils.findMergedAnnotation(method, UnderLock.class);
    if (Methods.isAsync(method, beanType)
        || AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
        || (lock != null && lock.skipIfHeld())) {
      throw Methods.refused(
          QueueListener.class,
          method,
          "with @Async, @LeaderOnly or skipIfHeld, items would be done without being handled");
    }
    this.method = method;
    this.queueName =
        Methods.attribute(
            QueueListener.class, method, environment, annotation.value(), Methods::fixedName);
    this.concurrency =
        Methods.attribute(
            QueueListener.class,
            method,
            environment,
            annotation.concurrency(),
            ListenerMethod::positive);
    this.options =
        QueueOptions.DEFAULT.withDeliveriesMax(
            Methods.attribute(
                QueueListener.class,
                method,
                environment,
                annotation.deliveriesMax(),
                ListenerMethod::positive));
    Type parameter =
        GenericTypeResolver.resolveType(method.getGenericParameterTypes()[0], beanType);
    this.takesDelivery = method.getParameterTypes()[0] == Delivery.class;
    if (!takesDelivery) {
      this.payloadType = parameter;
    } else if (parameter instanceof ParameterizedType delivery) {
      this.payloadType = delivery.getActualTypeArguments()[0];
    } else {
      throw Methods.refused(
          QueueListener.class, method, "the Delivery needs the type of its payload");
    }
  }

  private static int positive(String text) {
    int number = Integer.parseInt(text.trim());
    if (number < 1) {
      throw new IllegalArgumentException("the number must be positive");
    }
    return number;
  }

  /** Starts a worker. Closing the result lets the running calls finish. */
  Registration listen(Coordinator coordinator, JsonCodecs codecs, Object bean) {
    Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
    ReflectionUtils.makeAccessible(invocable);
    return coordinator
        .queue(queueName, codecs.ofType(payloadType), options)
        .startWorker(
            concurrency,
            item -> {
              try {
                invocable.invoke(bean, takesDelivery ? item : item.payload());
              } catch (InvocationTargetException e) {
                ReflectionUtils.rethrowException(e.getTargetException());
              }
              return List.of();
            });
  }
}
