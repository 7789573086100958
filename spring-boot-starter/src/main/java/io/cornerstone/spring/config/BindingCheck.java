package io.cornerstone.spring.config;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.core.env.PropertySources;
import org.springframework.util.ClassUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/**
 * Binds changed properties to scratch instances of the application's properties beans. Spring Cloud
 * binds to the live beans and validates afterwards, so the application would see a bad value.
 */
final class BindingCheck {
  private final ApplicationContext context;
  private @Nullable Validator annotations; // Only the refresher's thread uses it.

  BindingCheck(ApplicationContext context) {
    this.context = context;
  }

  /** Why a bean refuses the next properties. The text contains no value. */
  Optional<String> refusal(PropertySources current, PropertySources next, Set<String> changed) {
    for (ConfigurationPropertiesBean bean : ConfigurationPropertiesBean.getAll(context).values()) {
      if (AffectedBeans.isAffected(bean, changed)) {
        Optional<String> refusal = bind(bean, next);
        // A scratch instance lacks what a bean method sets, so it may refuse good values too.
        if (refusal.isPresent() && bind(bean, current).isEmpty()) {
          return refusal;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> bind(ConfigurationPropertiesBean bean, PropertySources sources) {
    Binder binder =
        new Binder(
            ConfigurationPropertySources.from(sources),
            new PropertySourcesPlaceholdersResolver(sources));
    try {
      Bindable<Object> scratch = scratch(bean);
      var _ = binder.bind(bean.getAnnotation().prefix(), scratch, handler(bean));
      return Optional.empty();
    } catch (BindException e) {
      // The application's own converters are unknown here. The rebinding will try them.
      boolean isUnknown =
          NestedExceptionUtils.getMostSpecificCause(e) instanceof ConverterNotFoundException;
      return isUnknown ? Optional.empty() : Optional.of(describe(e));
    }
  }

  private static Bindable<Object> scratch(ConfigurationPropertiesBean bean) {
    Bindable<?> live = bean.asBindTarget();
    ResolvableType type = declaredType(bean);
    Bindable<Object> scratch =
        Bindable.of(type)
            .withAnnotations(live.getAnnotations())
            .withBindMethod(live.getBindMethod());
    try {
      return live.getBindMethod() == BindMethod.VALUE_OBJECT
          ? scratch
          : scratch.withExistingValue(BeanUtils.instantiateClass(type.toClass()));
    } catch (BeanInstantiationException e) {
      return scratch; // It has no plain constructor, so only the rebinding can tell.
    }
  }

  /**
   * Returns the type that the application wrote. Without a bean method, Boot reports the class of
   * the instance, which Spring generates for a scope, an advice or {@code Configuration}.
   */
  private static ResolvableType declaredType(ConfigurationPropertiesBean bean) {
    ResolvableType reported = bean.asBindTarget().getType();
    Class<?> type = reported.toClass();
    Class<?> written =
        ClassUtils.getUserClass(
            Proxy.isProxyClass(type)
                ? AopProxyUtils.ultimateTargetClass(requireNonNull(bean.getInstance()))
                : type);
    return written == type ? reported : ResolvableType.forClass(written);
  }

  private BindHandler handler(ConfigurationPropertiesBean bean) {
    ConfigurationProperties annotation = bean.getAnnotation();
    BindHandler handler =
        annotation.ignoreInvalidFields() ? new IgnoreErrorsBindHandler() : BindHandler.DEFAULT;
    if (!annotation.ignoreUnknownFields()) {
      handler = new NoUnboundElementsBindHandler(handler, new UnboundElementsSourceFilter());
    }
    List<Validator> validators = new ArrayList<>();
    if (context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME)) {
      validators.add(
          context.getBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME, Validator.class));
    }
    if (bean.asBindTarget().getAnnotation(Validated.class) != null
        && ClassUtils.isPresent("jakarta.validation.Validator", context.getClassLoader())) {
      validators.add(annotationValidator());
    }
    if (bean.getInstance() instanceof Validator) {
      validators.add(
          Validator.forInstanceOf(Validator.class, (self, errors) -> self.validate(self, errors)));
    }
    return new ValidationBindHandler(handler, validators.toArray(Validator[]::new));
  }

  /** By name, since the class needs Jakarta Validation, which the starter does not depend on. */
  private Validator annotationValidator() {
    if (annotations == null) {
      String type = "org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";
      annotations =
          (Validator)
              context
                  .getAutowireCapableBeanFactory()
                  .createBean(ClassUtils.resolveClassName(type, context.getClassLoader()));
    }
    return annotations;
  }

  /** Describes the failure of a binding or rebinding without the value, which may be secret. */
  static String describe(Throwable failure) {
    String property = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindValidationException invalid) {
        return invalid.getValidationErrors().getAllErrors().stream()
            .map(BindingCheck::describe)
            .collect(Collectors.joining("; "));
      }
      if (cause instanceof BindException unbound) {
        property = unbound.getName() + " does not bind to " + unbound.getTarget().getType();
      }
    }
    String type = NestedExceptionUtils.getMostSpecificCause(failure).getClass().getName();
    if (property != null) {
      return property + " (" + type + ")";
    }
    return failure instanceof BeanCreationException bean
        ? "the bean " + bean.getBeanName() + " threw " + type
        : "a listener threw " + type;
  }

  private static String describe(ObjectError error) {
    String name =
        error.getObjectName() + (error instanceof FieldError field ? "." + field.getField() : "");
    return name
        + " is invalid: "
        + (error.getDefaultMessage() == null ? error.getCode() : error.getDefaultMessage());
  }
}
