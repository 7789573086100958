package io.cornerstone.spring.internal.methods;

import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.work.Lanes;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.spring.internal.DurationUnits;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.Environment;
import org.springframework.expression.ExpressionException;

/** Reads the attributes of one annotation on one method. A wrong one ends the start. */
record Attributes(Class<? extends Annotation> annotation, Method method, Environment environment) {
  /** Replaces the properties in an attribute, and parses it. */
  <T> T read(String text, Function<String, T> parser) {
    try {
      return parser.apply(environment.resolveRequiredPlaceholders(text));
    } catch (IllegalArgumentException | ExpressionException | DateTimeException e) {
      throw Methods.refused(annotation, method, "\"" + text + "\" is invalid: " + e.getMessage());
    }
  }

  /** Sets an option from an attribute, unless that is empty. */
  <O, T> O set(O options, String text, Function<String, T> parser, BiFunction<O, T, O> setter) {
    return read(
        text, value -> value.isBlank() ? options : setter.apply(options, parser.apply(value)));
  }

  /** The options from the attributes of a listener that have these names. */
  QueueOptions queueOptions(
      String deliveriesMax, String backoff, String backoffMax, String timeout, String prefetch) {
    QueueOptions options =
        read(deliveriesMax, text -> QueueOptions.DEFAULT.withDeliveriesMax(number(text)));
    options = set(options, timeout, Attributes::duration, QueueOptions::withTimeout);
    options = set(options, prefetch, Attributes::number, QueueOptions::withPrefetch);
    Duration max = read(backoffMax, Attributes::positiveDuration);
    return set(options, backoff, Attributes::duration, (old, first) -> old.withBackoff(first, max));
  }

  static String name(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("the name is empty");
    }
    return text;
  }

  /** A name that is the same for all calls. */
  static String fixedName(String text) {
    if (NameSpelling.hasExpression(text)) {
      throw new IllegalArgumentException("only @UnderLock takes expressions");
    }
    return name(NameSpelling.unquote(text));
  }

  static int number(String text) {
    return Integer.parseInt(text.trim());
  }

  static int concurrency(String text) {
    return Lanes.requireConcurrency(number(text));
  }

  static Duration duration(String text) {
    DurationUnits.require(text);
    return DurationStyle.detectAndParse(text.trim());
  }

  /** The timeout of a wait, which may be zero. */
  static Duration waitDuration(String text) {
    return Arguments.requireWait(duration(text));
  }

  static Duration positiveDuration(String text) {
    Duration duration = duration(text);
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException("the duration must be positive");
    }
    return duration;
  }
}
