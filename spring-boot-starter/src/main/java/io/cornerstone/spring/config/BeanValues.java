package io.cornerstone.spring.config;

import static java.util.Objects.requireNonNull;

import java.beans.PropertyDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeansException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ObjectUtils;

/**
 * The values that properties beans have before a change. Rebinding cannot take back a property that
 * was new: Spring Cloud 2025.0 leaves a field as it is when its property disappears.
 */
final class BeanValues {
  private final List<Runnable> restorers = new ArrayList<>();

  private BeanValues() {}

  static BeanValues save(ApplicationContext context, Set<String> changed) {
    BeanValues saved = new BeanValues();
    for (ConfigurationPropertiesBean bean : ConfigurationPropertiesBean.getAll(context).values()) {
      ConfigurationPropertyName prefix =
          ConfigurationPropertyName.of(bean.getAnnotation().prefix());
      changed.stream()
          .map(name -> ConfigurationPropertyName.adapt(name, '.'))
          .filter(prefix::isAncestorOf)
          .forEach(name ->
              saved.add(
                  requireNonNull(bean.getInstance()), name.subName(prefix.getNumberOfElements())));
    }
    return saved;
  }

  /** Saves each writable property on the path of a name. */
  private void add(Object owner, ConfigurationPropertyName path) {
    BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(owner);
    String first = path.getElement(0, ConfigurationPropertyName.Form.UNIFORM);
    for (PropertyDescriptor property : bean.getPropertyDescriptors()) {
      String name = property.getName();
      if (name.equalsIgnoreCase(first) && bean.isReadableProperty(name)) {
        try {
          Object value = bean.getPropertyValue(name);
          if (bean.isWritableProperty(name)) {
            restorers.add(() -> bean.setPropertyValue(name, value));
          }
          Object nested = ObjectUtils.unwrapOptional(value);
          if (nested != null && path.getNumberOfElements() > 1) {
            add(nested, path.subName(1));
          }
        } catch (BeansException expected) {
          // A getter that throws has no value to restore.
        }
      }
    }
  }

  void restore() {
    for (Runnable restorer : restorers) {
      try {
        restorer.run();
      } catch (BeansException expected) {
        // A setter may refuse its own default. The rebinding that follows reports what is left.
      }
    }
  }
}
