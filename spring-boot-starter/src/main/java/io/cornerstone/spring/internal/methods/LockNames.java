package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.spring.UnderLock;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.expression.Expression;
import org.springframework.expression.ParserContext;
import org.springframework.expression.TypedValue;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.common.ExpressionUtils;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ObjectUtils;

/** The names in an {@link UnderLock}, which can depend on the arguments of a call. */
final class LockNames {
  private static final SpelExpressionParser PARSER = new SpelExpressionParser();
  static final ParameterNameDiscoverer PARAMETERS = new DefaultParameterNameDiscoverer();

  private final Method method;
  private final BeanFactory beans;

  /** The parts of each name. */
  private final List<List<Expression>> templates;

  /** False for the attribute {@code value}, where a collection is joined into one name. */
  private final boolean expandsCollections;

  LockNames(Method method, UnderLock annotation, BeanFactory beans, Attributes attributes) {
    this.method = method;
    this.beans = beans;
    this.expandsCollections = annotation.names().length > 0;
    if (expandsCollections && !annotation.value().isEmpty()) {
      throw Methods.refused(UnderLock.class, method, "give either value or names, but not both");
    }
    this.templates =
        (expandsCollections ? List.of(annotation.names()) : List.of(annotation.value()))
            .stream().map(text -> attributes.read(text, LockNames::parse)).toList();
  }

  static List<Expression> parse(String text) {
    if (!text.contains("#{") && text.matches("(?s)(.*[\\s+(])?#\\p{Alpha}.*")) {
      // The habit of @Cacheable: all calls would share one lock with this text as its name.
      throw new IllegalArgumentException("an expression needs braces, as in orders/#{#id}");
    }
    Expression name =
        PARSER.parseExpression(Attributes.name(text), ParserContext.TEMPLATE_EXPRESSION);
    return name instanceof CompositeStringExpression parts
        ? List.of(parts.getExpressions())
        : List.of(name);
  }

  List<String> of(MethodInvocation invocation) {
    MethodBasedEvaluationContext context =
        new MethodBasedEvaluationContext(
            requireNonNull(invocation.getThis()), method, invocation.getArguments(), PARAMETERS);
    context.setBeanResolver(new BeanFactoryResolver(beans));
    List<String> all = new ArrayList<>();
    for (List<Expression> template : templates) {
      List<String> names = List.of("");
      for (Expression part : template) {
        List<String> texts = evaluate(part, context);
        texts.forEach(text -> requireNoIdentity(part, text, invocation));
        names = names.stream().flatMap(start -> texts.stream().map(start::concat)).toList();
      }
      all.addAll(names);
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException(
          "a call of %s has no lock to take, because a collection in its names is empty"
              .formatted(method.getName()));
    }
    return all;
  }

  private List<String> evaluate(Expression part, MethodBasedEvaluationContext context) {
    if (!expandsCollections) {
      return List.of(requireText(part, part.getValue(context, String.class)));
    }
    Object value = part.getValue(context);
    Collection<?> elements =
        value instanceof Collection<?> collection
            ? collection
            : ObjectUtils.isArray(value)
                ? Arrays.asList(ObjectUtils.toObjectArray(value))
                : Collections.singletonList(value);
    List<String> texts = new ArrayList<>();
    for (Object element : elements) {
      // The conversion of value, so that both attributes give one argument the same name.
      texts.add(
          requireText(
              part,
              ExpressionUtils.convertTypedValue(context, new TypedValue(element), String.class)));
    }
    return texts;
  }

  /** Refuses null, which a misspelled argument also gives: unrelated calls would share a lock. */
  private String requireText(Expression part, @Nullable String text) {
    if (text == null) {
      throw new IllegalArgumentException(
          "%s is null in the name of the lock of %s; %s"
              .formatted(part.getExpressionString(), method.getName(), knownArguments(method)));
    }
    return text;
  }

  /** Each call would have a lock of its own, and exclude nothing. */
  private void requireNoIdentity(Expression part, String text, MethodInvocation invocation) {
    ClassLoader loader = requireNonNull(invocation.getThis()).getClass().getClassLoader();
    Optional<String> type = IdentityTexts.find(text, invocation.getArguments(), loader);
    if (type.isPresent()) {
      throw new IllegalArgumentException(
          "%s in the name of the lock of %s has the identity of an object of %s, so equal objects would get different locks; use a property that identifies it, as in #{#account.id}, or give the class a toString"
              .formatted(part.getExpressionString(), method.getName(), type.get()));
    }
  }

  static String knownArguments(Method method) {
    var names = PARAMETERS.getParameterNames(method);
    return names == null
        ? "names of arguments need the compiler's flag -parameters"
        : "its arguments are " + Arrays.toString(names);
  }
}
