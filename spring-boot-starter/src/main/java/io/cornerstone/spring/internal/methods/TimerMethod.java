package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.spring.TimerListener;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** A method with {@link TimerListener}. */
final class TimerMethod implements BackgroundMethod {
  private final Method method;
  private final String name;
  private final int concurrency;
  private final QueueOptions options;
  private final boolean takesRun;
  private final Type payloadType;

  TimerMethod(Class<?> beanType, Method method, TimerListener annotation, Environment environment) {
    Methods.requireInterceptable(TimerListener.class, method);
    if (SuspendMethods.parameters(method).size() != 1 || !Methods.isProcedure(method)) {
      throw Methods.refused(
          TimerListener.class, method, "the method must take one parameter and return void");
    }
    Methods.requireOwnCalls(
        TimerListener.class, method, beanType, "timers would be done without being handled");
    Attributes attributes = new Attributes(TimerListener.class, method, environment);
    this.method = method;
    this.name = attributes.read(annotation.value(), Attributes::fixedName);
    this.concurrency = attributes.read(annotation.concurrency(), Attributes::concurrency);
    this.options =
        attributes.queueOptions(
            annotation.deliveriesMax(),
            annotation.backoff(),
            annotation.backoffMax(),
            annotation.timeout(),
            annotation.prefetch());
    Type parameter = Methods.firstParameter(method, beanType);
    this.takesRun = method.getParameterTypes()[0] == TimerRun.class;
    if (!takesRun) {
      this.payloadType = parameter;
    } else if (parameter instanceof ParameterizedType run) {
      this.payloadType = run.getActualTypeArguments()[0];
    } else {
      throw Methods.refused(
          TimerListener.class, method, "the TimerRun needs the type of its payload");
    }
    ListenerPayloads.warnIfUnreadable(TimerListener.class, method, payloadType, TimerRun.class);
  }

  @Override
  public Map<String, Object> settings() {
    return Map.of("concurrency", concurrency);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Supplier<Registration> bind(ConfigurableListableBeanFactory beans, String beanName) {
    BeanCall call = new BeanCall(beans, beanName, method);
    Codec<Object> codec = ListenerPayloads.codec(beans, payloadType);
    return () ->
        beans
            .getBean(Coordinator.class)
            .timers(name, codec, options)
            .onDue(
                concurrency,
                timer -> call.invokeUnder(timer.hold(), takesRun ? timer : timer.payload()));
  }
}
