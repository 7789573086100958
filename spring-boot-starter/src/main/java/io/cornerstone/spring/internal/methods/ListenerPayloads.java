package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.spring.JsonCodecs;
import java.lang.annotation.Annotation;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Explains to the user why a listener of a queue or of timers cannot read its payloads. */
final class ListenerPayloads {
  private static final Log LOG = Log.of(ListenerPayloads.class);

  /**
   * These types stand for running work, and not for data. Any other type may have a deserializer of
   * the application, even if it is an interface.
   */
  private static final Set<String> NEVER_DATA =
      Set.of(
          Delivery.class.getName(),
          TimerRun.class.getName(),
          JobRun.class.getName(),
          Hold.class.getName(),
          CoordinatedHold.class.getName(),
          "reactor.core.publisher.Flux",
          "reactor.core.publisher.Mono",
          "kotlinx.coroutines.flow.Flow");

  private ListenerPayloads() {}

  /**
   * @param wrapper the type that such a listener can take in place of the payload
   */
  static void warnIfUnreadable(
      Class<? extends Annotation> annotation, Method method, Type payload, Class<?> wrapper) {
    if (classesIn(payload).map(Class::getName).anyMatch(NEVER_DATA::contains)) {
      LOG.warn(
          "@{} on {}: no payload can be read as {}; each call gets one payload, so declare the parameter with the class of the payload, or as {}<that class>",
          annotation.getSimpleName(),
          ClassUtils.getQualifiedMethodName(method),
          payload.getTypeName(),
          wrapper.getSimpleName());
    }
  }

  /** The class of a type, and those of the elements of arrays and of the JDK's containers. */
  private static Stream<Class<?>> classesIn(Type type) {
    if (type instanceof Class<?> plain) {
      return plain.isArray() ? classesIn(plain.getComponentType()) : Stream.of(plain);
    } else if (type instanceof GenericArrayType array) {
      return classesIn(array.getGenericComponentType());
    } else if (type instanceof WildcardType wildcard) {
      return classesIn(wildcard.getUpperBounds()[0]);
    } else if (type instanceof ParameterizedType generic) {
      return generic.getRawType().getTypeName().startsWith("java.util.")
              || generic.getRawType() == Iterable.class
          ? Stream.of(generic.getActualTypeArguments()).flatMap(ListenerPayloads::classesIn)
          : classesIn(generic.getRawType());
    }
    return Stream.empty();
  }

  /** Returns the codec of a listener. That of a {@code String} explains a failure on plain text. */
  static Codec<Object> codec(BeanFactory beans, Type payload) {
    Codec<Object> json = beans.getBean(JsonCodecs.class).ofType(payload);
    return payload == String.class ? Codec.of(json::encode, bytes -> text(json, bytes)) : json;
  }

  private static Object text(Codec<Object> json, Bytes bytes) {
    try {
      return json.decode(bytes);
    } catch (IllegalArgumentException e) {
      if (e.getClass() != IllegalArgumentException.class) {
        throw e; // An error handler may look for this class of the application's own codec.
      }
      // The hint comes first, because a stored failure keeps only the start of its message.
      throw new IllegalArgumentException(
          "listeners read JSON, so write a String with the codec of JsonCodecs.of(String.class), not with Codec.UTF8; "
              + e.getMessage(),
          e.getCause());
    }
  }
}
