package io.cornerstone.spring.config;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Rebinds only the properties beans that an imported change affects. Spring Cloud rebinds all of
 * them, and some of its versions first reset each live bean, whose readers then see 0 or null.
 *
 * <p>This listener takes the place of Spring Cloud's. So other listeners get the usual event, and
 * keep their order: a cache of decrypted values is cleared before the rebinding, and a method with
 * {@code EventListener} sees the new values. Events of other sources are passed on unchanged.
 */
final class AffectedBeans implements ApplicationListener<EnvironmentChangeEvent> {
  private final ApplicationContext context;

  /** Null while Spring Cloud's rebinder gets the events by itself. */
  private volatile @Nullable ConfigurationPropertiesRebinder replaced;

  private static final class ImportedChange extends EnvironmentChangeEvent {
    private static final long serialVersionUID = 1;

    ImportedChange(ApplicationContext context, Set<String> names) {
      super(context, names);
    }
  }

  AffectedBeans(ApplicationContext context) {
    this.context = context;
  }

  /** Publishes the change of these properties. One thread at a time calls it. */
  void publish(Set<String> changed) {
    if (replaced == null) {
      context.getBeansOfType(ConfigurationPropertiesRebinder.class).forEach(this::replace);
    }
    context.publishEvent(new ImportedChange(context, changed));
  }

  /** A subclass has rules of its own, so it stays. */
  private void replace(String name, ConfigurationPropertiesRebinder rebinder) {
    if (rebinder.getClass() == ConfigurationPropertiesRebinder.class) {
      replaced = rebinder;
      ApplicationEventMulticaster events =
          context.getBean(
              AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
              ApplicationEventMulticaster.class);
      events.removeApplicationListenerBean(name);
      events.removeApplicationListener(rebinder);
    }
  }

  @Override
  public void onApplicationEvent(EnvironmentChangeEvent event) {
    ConfigurationPropertiesRebinder rebinder = replaced;
    if (rebinder == null) {
      return;
    }
    if (event instanceof ImportedChange && context.equals(event.getSource())) {
      rebind(rebinder, event.getKeys());
    } else {
      rebinder.onApplicationEvent(event);
    }
  }

  private void rebind(ConfigurationPropertiesRebinder rebinder, Set<String> changed) {
    Map<String, ConfigurationPropertiesBean> beans = new HashMap<>();
    for (ApplicationContext each = context; each != null; each = each.getParent()) {
      ConfigurationPropertiesBean.getAll(each).forEach(beans::putIfAbsent);
    }
    for (String name : rebinder.getBeanNames()) {
      ConfigurationPropertiesBean bean = beans.get(name);
      if (bean == null || isAffected(bean, changed)) {
        rebinder.getErrors().remove(name); // Spring Cloud's health would stay down otherwise.
        try {
          rebinder.rebind(name);
        } catch (ScopeNotActiveException e) {
          rebinder.getErrors().remove(name); // The next request or session binds a new instance.
        }
      }
    }
  }

  static boolean isAffected(ConfigurationPropertiesBean bean, Set<String> changed) {
    ConfigurationPropertyName prefix = ConfigurationPropertyName.of(bean.getAnnotation().prefix());
    return changed.stream().anyMatch(name -> isUnder(prefix, name));
  }

  private static boolean isUnder(ConfigurationPropertyName prefix, String name) {
    if (name.contains("_") && !name.contains(".")) {
      // In the name of an environment variable, an underscore can be a dot or a dash.
      return withoutSeparators(name).startsWith(withoutSeparators(prefix.toString()));
    }
    ConfigurationPropertyName parsed = ConfigurationPropertyName.adapt(name, '.');
    return prefix.equals(parsed) || prefix.isAncestorOf(parsed);
  }

  private static String withoutSeparators(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
