package io.cornerstone.spring.config;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.internal.SetupException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/**
 * Brings changed keys into the environment and the beans, and leaves out those that are bad. Keys
 * that one transaction wrote are accepted or refused together. One thread at a time calls it.
 */
final class Rebinder {
  private static final Log LOG = Log.of(Rebinder.class);

  private final ConfigurableApplicationContext context;
  private final Imports imports;
  private final RefreshScope scope;
  private final AffectedBeans affected;
  private final BindingCheck check;

  /** The changes that are still stored and were refused. */
  private Map<Change, Refusal> refused = Map.of();

  /** The puts of one revision, or the deletions that one read has found. */
  private record Change(List<KeyValue> puts, List<Bytes> deletions) {
    List<String> keys() {
      return puts.isEmpty()
          ? deletions.stream().map(Bytes::utf8).toList()
          : puts.stream().map(kv -> kv.key().utf8()).toList();
    }
  }

  /**
   * @param wasLive whether the beans saw the change; it is then not tried again
   */
  private record Refusal(String reason, boolean wasLive) {}

  Rebinder(
      ConfigurableApplicationContext context,
      Imports imports,
      RefreshScope scope,
      AffectedBeans affected) {
    this.affected = affected;
    this.context = context;
    this.imports = imports;
    this.scope = scope;
    this.check = new BindingCheck(context);
  }

  /** Tries all changes together, since they may depend on each other, and then one by one. */
  void update(Map<Bytes, KeyValue> stored) {
    Map<Change, Refusal> now = new HashMap<>();
    List<Change> open = new ArrayList<>();
    for (Change change : changes(accepted(), stored)) {
      Refusal known = refused.get(change);
      if (known != null && known.wasLive()) {
        now.put(change, known);
      } else {
        open.add(change);
      }
    }
    if (open.size() == 1 || (open.size() > 1 && apply(open).isPresent())) {
      open.forEach(change -> apply(List.of(change)).ifPresent(refusal -> now.put(change, refusal)));
    }
    now.forEach((change, refusal) -> {
      if (!refused.containsKey(change)) {
        LOG.warn(
            "the change of {} is refused, and the last good values stay: {}",
            change.keys(),
            refusal.reason());
      }
    });
    refused = now;
  }

  private Map<Bytes, KeyValue> accepted() {
    return imports.loaded().orElseThrow().keys();
  }

  private List<Change> changes(Map<Bytes, KeyValue> accepted, Map<Bytes, KeyValue> stored) {
    Map<Long, List<KeyValue>> puts = new TreeMap<>();
    for (KeyValue kv : stored.values()) {
      if (!kv.equals(accepted.get(kv.key()))) {
        puts.computeIfAbsent(kv.modRevision(), revision -> new ArrayList<>()).add(kv);
      }
    }
    List<Change> changes = new ArrayList<>();
    puts.values().forEach(together -> changes.add(new Change(together, List.of())));
    List<Bytes> deleted = new ArrayList<>(accepted.keySet());
    deleted.removeIf(stored::containsKey);
    for (Change earlier : refused.keySet()) { // A refused deletion must not hold up later ones.
      if (earlier.puts().isEmpty() && deleted.containsAll(earlier.deletions())) {
        deleted.removeAll(earlier.deletions());
        changes.add(earlier);
      }
    }
    if (!deleted.isEmpty()) {
      changes.add(new Change(List.of(), deleted));
    }
    return changes;
  }

  private Optional<Refusal> apply(List<Change> changes) {
    Map<Bytes, KeyValue> keys = new TreeMap<>(accepted());
    for (Change change : changes) {
      change.puts().forEach(kv -> keys.put(kv.key(), kv));
      change.deletions().forEach(keys::remove);
    }
    Optional<Refusal> refusal;
    try {
      refusal = checkAndRebind(imports.parse(keys));
    } catch (SetupException e) {
      return Optional.of(new Refusal(String.valueOf(e.getMessage()), false));
    } catch (RuntimeException e) {
      // The key stays stored, so an exception would hold up all later changes.
      return Optional.of(new Refusal("its check threw " + e.getClass().getName(), false));
    }
    if (refusal.isEmpty()) {
      imports.accept(keys);
    }
    return refusal;
  }

  private Optional<Refusal> checkAndRebind(List<Imports.Sources> sources) {
    MutablePropertySources current = copyOfEnvironment();
    MutablePropertySources next = copyOfEnvironment();
    Imports.install(next, sources);
    Set<String> changed = differences(current, next);
    return check
        .refusal(current, next, changed)
        .map(reason -> new Refusal(reason, false))
        .or(() -> rebindOrRevert(sources, changed));
  }

  /** Leaves out Boot's view of the live sources. */
  private MutablePropertySources copyOfEnvironment() {
    MutablePropertySources copy = new MutablePropertySources();
    context.getEnvironment().getPropertySources().stream()
        .filter(
            source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
        .forEach(copy::addLast);
    return copy;
  }

  /** The properties whose value differs, also through a placeholder. */
  private static Set<String> differences(PropertySources current, PropertySources next) {
    Set<String> names = new HashSet<>();
    for (PropertySources sources : List.of(current, next)) {
      for (PropertySource<?> source : sources) {
        if (source instanceof EnumerablePropertySource<?> listed) {
          names.addAll(List.of(listed.getPropertyNames()));
        }
      }
    }
    Set<String> changed = new TreeSet<>();
    PlaceholdersResolver before = placeholders(current);
    PlaceholdersResolver after = placeholders(next);
    for (String name : names) {
      if (!Objects.equals(value(current, before, name), value(next, after, name))
          || !sourceOfElement(current, name).equals(sourceOfElement(next, name))) {
        changed.add(name);
      }
    }
    return changed;
  }

  /** Boot takes a whole list from one source. So an equal element can stand for another list. */
  private static Optional<String> sourceOfElement(PropertySources sources, String name) {
    if (!name.contains("[0]")) {
      return Optional.empty();
    }
    return sources.stream()
        .filter(source -> source.containsProperty(name))
        .findFirst()
        .map(PropertySource::getName);
  }

  /**
   * Accepts all spellings of a name, as Boot does. A random value is no change, so it stays text.
   */
  private static PlaceholdersResolver placeholders(PropertySources sources) {
    MutablePropertySources fixed = new MutablePropertySources(sources);
    fixed.remove(RandomValuePropertySource.RANDOM_PROPERTY_SOURCE_NAME);
    Environment environment = new AbstractEnvironment(fixed) {};
    ConfigurationPropertySources.attach(environment);
    return new PropertySourcesPlaceholdersResolver(environment);
  }

  private static @Nullable Object value(
      PropertySources sources, PlaceholdersResolver placeholders, String name) {
    Object raw =
        sources.stream()
            .map(source -> source.getProperty(name))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (!(raw instanceof String text)) {
      return raw;
    }
    try {
      return placeholders.resolvePlaceholders(text);
    } catch (IllegalArgumentException circular) {
      return raw;
    }
  }

  private Optional<Refusal> rebindOrRevert(List<Imports.Sources> sources, Set<String> changed) {
    BeanValues before = BeanValues.save(context, changed);
    try {
      rebind(sources, changed);
      if (!changed.isEmpty()) {
        LOG.info("imported properties have changed: {}", changed);
      }
      return Optional.empty();
    } catch (Throwable e) {
      before.restore();
      try {
        rebind(imports.parse(accepted()), changed);
      } catch (Throwable again) {
        LOG.error("the last good values were refused too", again);
      }
      return Optional.of(new Refusal(BindingCheck.describe(e), true));
    }
  }

  /** Creates the beans of the refresh scope at once, so that their failure refuses the change. */
  private void rebind(List<Imports.Sources> sources, Set<String> changed) {
    Imports.install(context.getEnvironment().getPropertySources(), sources);
    if (changed.isEmpty()) {
      return;
    }
    affected.publish(changed);
    scope.refreshAll();
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String name : beans.getBeanDefinitionNames()) {
      BeanDefinition definition = beans.getBeanDefinition(name);
      if ("refresh".equals(definition.getScope()) && !definition.isLazyInit()) {
        var _ = beans.getBean(name);
      }
    }
  }
}
