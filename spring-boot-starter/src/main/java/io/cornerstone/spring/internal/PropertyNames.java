package io.cornerstone.spring.internal;

import io.cornerstone.internal.text.Log;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds misspelled names: with {@code cornerstone.endpoint}, a client would use the default. */
public final class PropertyNames {
  private static final Log LOG = Log.of(PropertyNames.class);

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("cornerstone");

  /** The settings of other parts of the starter, whose classes are private to their packages. */
  private static final Map<String, String> ADAPTERS =
      new TreeMap<>(
          Map.of(
              "config", "io.cornerstone.spring.config.ConfigProperties",
              "discovery", "io.cornerstone.spring.cloud.DiscoveryProperties",
              "integration", "io.cornerstone.spring.integration.IntegrationProperties",
              "shedlock", "io.cornerstone.spring.shedlock.ShedLockProperties"));

  /** The settings and groups that only the starter's own client uses. */
  private static final Set<String> OF_OUR_CLIENT =
      Set.of(
          "endpoints",
          "key-prefix",
          "username",
          "password",
          "password-file",
          "token",
          "token-file",
          "call-timeout",
          "connect-timeout",
          "member-sync-interval",
          "await-cluster",
          "ssl");

  /** Why Boot binds a name to no setting. */
  private sealed interface Mismatch {}

  /**
   * @param head the name up to its first unknown element
   * @param known what can stand in place of that element; groups end with {@code .*}
   */
  private record Unknown(ConfigurationPropertyName head, List<String> known) implements Mismatch {}

  /** The name continues that of a setting with a single value. */
  private record BelowSetting(ConfigurationPropertyName setting) implements Mismatch {}

  private PropertyNames() {}

  /**
   * Refuses unknown names of {@link CornerstoneProperties} and of the groups beside them. Then
   * checks the {@linkplain DurationUnits units of durations}.
   */
  public static void check(Environment environment) {
    for (ConfigurationPropertyName name : names(environment)) {
      if (adapterOf(name).isEmpty() && findMismatch(name) instanceof Unknown unknown) {
        throw new SetupException(
            "The property " + unknown.head() + " is unknown.",
            "Remove it, or use one of these: " + String.join(", ", unknown.known()) + ".");
      }
    }
    DurationUnits.check(Binder.get(environment));
  }

  /**
   * Warns of unknown names that resemble a known one, also in the groups of the adapters. The
   * application may read other names itself, as it does with those that its beans have bound.
   *
   * <p>Names that resemble a setting of the starter's client get no warning. With that client,
   * {@link #check} refuses them. Without it, they may configure the application's own.
   */
  public static void warnOfMisspellings(ApplicationContext context) {
    BoundConfigurationProperties bound = BoundConfigurationProperties.get(context);
    Set<ConfigurationPropertyName> reported = new HashSet<>();
    for (ConfigurationPropertyName name : names(context.getEnvironment())) {
      boolean isBound = bound != null && bound.get(name) != null;
      if (findMismatch(name) instanceof Unknown unknown
          && !isBound
          && reported.add(unknown.head())) {
        ConfigurationPropertyName head = unknown.head();
        Spelling.nearest(head.getLastElement(Form.UNIFORM), unknown.known())
            .map(nearest -> head.getParent() + "." + nearest)
            .filter(meant -> !isOfOurClient(meant))
            .ifPresent(
                meant ->
                    LOG.warn(
                        "the starter ignores the unknown property {}; did you mean {}?",
                        head,
                        meant));
      }
    }
  }

  /**
   * Warns of names below a setting that is no list, map or group, such as {@code
   * cornerstone.password.file}. Boot ignores them, so a protection can be off. Leaves out names
   * that the application has bound, and those of an embedded member or a client that the starter
   * does not create.
   */
  public static void warnOfNamesBelowSettings(ApplicationContext context) {
    BoundConfigurationProperties bound = BoundConfigurationProperties.get(context);
    boolean hasMember = CornerstoneProperties.of(context).embedded().enabled();
    boolean hasOurClient = context.containsBeanDefinition("cornerstoneClient");
    for (ConfigurationPropertyName name : new LinkedHashSet<>(names(context.getEnvironment()))) {
      if (findMismatch(name) instanceof BelowSetting below
          && (bound == null || bound.get(name) == null)
          && !resolvesToNothing(context.getEnvironment(), name)
          && (hasMember || !ROOT.append("embedded").isAncestorOf(name))
          && (hasOurClient || !isOfOurClient(below.setting().toString()))) {
        LOG.warn(
            "the starter ignores the property {}, because {} takes a single value and has no properties below it",
            name,
            below.setting());
      }
    }
  }

  /** Whether the value is a placeholder with an empty result, such as {@code ${FILE:}}. */
  private static boolean resolvesToNothing(
      Environment environment, ConfigurationPropertyName name) {
    try {
      return Binder.get(environment).bind(name, Bindable.of(String.class)).orElse("").isBlank();
    } catch (BindException e) {
      return false; // Nothing reads this property, so a wrong placeholder must not fail the start.
    }
  }

  private static boolean isOfOurClient(String name) {
    return OF_OUR_CLIENT.stream().anyMatch(own -> (name + ".").startsWith(ROOT + "." + own + "."));
  }

  /**
   * Returns the names below the root. System properties and environment variables are left out,
   * since the test kit and the program have other names there.
   */
  private static List<ConfigurationPropertyName> names(Environment environment) {
    List<ConfigurationPropertyName> found = new ArrayList<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names && !isOfTheSystem(source)) {
        for (ConfigurationPropertyName name : names) {
          if (ROOT.isAncestorOf(name) && hasValue(source, name)) {
            found.add(name);
          }
        }
      }
    }
    return found;
  }

  private static Optional<String> adapterOf(ConfigurationPropertyName name) {
    return ADAPTERS.keySet().stream()
        .filter(adapter -> ROOT.append(adapter).isAncestorOf(name))
        .findFirst();
  }

  private static @Nullable Mismatch findMismatch(ConfigurationPropertyName name) {
    String adapter = adapterOf(name).orElse(null);
    if (adapter == null) {
      return findMismatch(name, ROOT, CornerstoneProperties.class);
    }
    try {
      return findMismatch(name, ROOT.append(adapter), Class.forName(ADAPTERS.get(adapter)));
    } catch (ClassNotFoundException e) {
      return null; // A shrunk application may lack the classes of an adapter that is off.
    }
  }

  private static @Nullable Mismatch findMismatch(
      ConfigurationPropertyName name, ConfigurationPropertyName group, Class<?> settings) {
    ConfigurationPropertyName head = name.chop(group.getNumberOfElements() + 1);
    List<String> known = new ArrayList<>();
    for (RecordComponent component : settings.getRecordComponents()) {
      String word = component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
      boolean isGroup = component.getType().isRecord();
      ConfigurationPropertyName setting = group.append(word);
      if (setting.equals(head) && !(isGroup && head.equals(name))) {
        if (isGroup) {
          return findMismatch(name, head, component.getType());
        }
        boolean hasElements = component.getType() == List.class || component.getType() == Map.class;
        return hasElements || head.equals(name) ? null : new BelowSetting(setting);
      }
      known.add(isGroup ? word + ".*" : word);
    }
    if (group.equals(ROOT)) {
      ADAPTERS.keySet().forEach(adapter -> known.add(adapter + ".*"));
    }
    return new Unknown(head, known);
  }

  /** YAML gives an empty group an empty value. */
  private static boolean hasValue(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    return property != null && !"".equals(property.getValue());
  }

  private static boolean isOfTheSystem(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> underlying
        && (underlying instanceof SystemEnvironmentPropertySource
            || underlying
                .getName()
                .equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
  }
}
