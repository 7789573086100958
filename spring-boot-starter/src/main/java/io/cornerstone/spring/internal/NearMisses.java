package io.cornerstone.spring.internal;

import io.cornerstone.internal.text.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Refuses names that Boot ignores although they were meant for a setting: a near miss, such as
 * {@code CORNERSTONE_KEY_PREFX}, and a name below a setting that takes one value, such as {@code
 * cornerstone.ssl.bundle.name}. It checks all sources. Variables and system properties are shared
 * with other programs, so all other names pass, and so do those that the application reads.
 */
public final class NearMisses {
  private static final String ROOT = "cornerstone";
  private static final String MEMBER_SWITCH = "cornerstone.embedded.enabled";
  private static final String IF_OWN =
      " If the application reads it itself, refer to it in a property, as in my.setting=${%s}.";

  private final Environment environment;
  private final boolean hasOurClient;
  private final Predicate<GivenProperty> isBound;
  private final Map<String, Class<?>> settings = PropertyNames.settings();
  private final List<GivenProperty> all;

  private NearMisses(
      Environment environment, boolean hasOurClient, Predicate<GivenProperty> isBound) {
    this.environment = environment;
    this.hasOurClient = hasOurClient;
    this.isBound = isBound;
    this.all = GivenProperty.allOf(environment);
  }

  /** Checks the names before the application has beans, for a client of the starter. */
  public static void refuse(Environment environment) {
    new NearMisses(environment, true, given -> false).refuseAll();
  }

  /** Without the starter's client, names near its settings may configure the application's own. */
  public static void refuse(ApplicationContext context) {
    boolean hasOurClient = context.containsBeanDefinition("cornerstoneClient");
    new NearMisses(context.getEnvironment(), hasOurClient, given -> isBound(given, context))
        .refuseAll();
  }

  /** Boot binds a bean when it creates it, which can be later than this check. */
  private static boolean isBound(GivenProperty given, ApplicationContext context) {
    for (String bean : context.getBeanNamesForAnnotation(ConfigurationProperties.class)) {
      ConfigurationProperties group =
          context.findAnnotationOnBean(bean, ConfigurationProperties.class);
      if (group != null && group.prefix().startsWith(ROOT)) {
        var _ = context.getBean(bean);
      }
    }
    BoundConfigurationProperties bound = BoundConfigurationProperties.get(context);
    return bound != null && bound.getAll().keySet().stream().anyMatch(given::isFoundAs);
  }

  private void refuseAll() {
    for (GivenProperty given : all) {
      if (!Spelling.mayResemble(given.name(), ROOT)) {
        continue;
      }
      Optional<String> near = Spelling.nearest(given.name(), settings.keySet());
      if (near.isPresent()) {
        refuseNear(given, near.get());
      } else {
        settings.keySet().stream()
            .filter(setting -> !hasElements(setting) && given.continues(setting))
            .reduce((shorter, longer) -> longer)
            .ifPresent(setting -> refuseBelow(given, setting));
      }
    }
  }

  private void refuseNear(GivenProperty given, String setting) {
    if (isLost(given, setting)) {
      throw new SetupException(
          title(given) + " is unknown, so " + setting + " would not get its value.",
          "Rename it to %s, or remove it.".formatted(spelled(setting, given))
              + IF_OWN.formatted(given.name()));
    }
  }

  private void refuseBelow(GivenProperty given, String setting) {
    if (!isOfAbsentMember(setting) && isLost(given, setting)) {
      throw new SetupException(
          title(given) + " has no effect, because " + setting + " takes a single value.",
          "Set %s itself, or remove the name below it.".formatted(spelled(setting, given))
              + IF_OWN.formatted(given.name()));
    }
  }

  /** Whether the property has a value that neither the starter nor the application gets. */
  private boolean isLost(GivenProperty given, String meant) {
    return (hasOurClient || !PropertyNames.isOfOurClient(meant))
        && !sets(given, meant)
        && settings.keySet().stream().noneMatch(setting -> sets(given, setting))
        && !(given.isVariable() && Spelling.isOfKubernetes(given.name(), given.text()))
        && !resolvesToNothing(given)
        && all.stream().noneMatch(given::isReadBy)
        && !isBound.test(given);
  }

  private boolean sets(GivenProperty given, String setting) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(setting);
    return given.isFoundAs(name)
        || (hasElements(setting) && given.isElementOf(name, settings.get(setting) == List.class));
  }

  private boolean hasElements(String setting) {
    return settings.get(setting) == List.class || settings.get(setting) == Map.class;
  }

  private boolean isOfAbsentMember(String setting) {
    return setting.startsWith("cornerstone.embedded.")
        && !setting.equals(MEMBER_SWITCH)
        && !Binder.get(environment).bind(MEMBER_SWITCH, Boolean.class).orElse(false);
  }

  /** Whether the value is empty, also as the result of a placeholder such as {@code ${FILE:}}. */
  private boolean resolvesToNothing(GivenProperty given) {
    try {
      return environment.resolvePlaceholders(given.text()).isBlank();
    } catch (IllegalArgumentException e) {
      return false; // The message of a circular placeholder would show the value.
    }
  }

  private static String title(GivenProperty given) {
    return (given.isVariable() ? "The variable " : "The property ") + given.name();
  }

  private static String spelled(String setting, GivenProperty like) {
    return like.isVariable() ? setting.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_") : setting;
  }
}
