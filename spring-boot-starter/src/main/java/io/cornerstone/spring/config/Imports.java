package io.cornerstone.spring.config;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.spring.internal.Calls;
import io.cornerstone.spring.internal.NoServerHint;
import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.spring.internal.ShownEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/** The imports of one environment: their keys, and the property sources that stand for them. */
final class Imports {
  static final String BEAN_NAME = "cornerstoneConfigImports";

  private static final Log LOG = Log.of(Imports.class);

  /** etcd's default limit of a transaction. */
  private static final int OPERATIONS_MAX = 128;

  private final ConfigurableEnvironment environment;
  private final Decryption decryption;
  private final List<Location> locations;
  private final ShadowWarnings shadows = new ShadowWarnings();

  /** Null until the first load. The starting thread writes it, and then only the refresher. */
  private volatile @Nullable Loaded loaded;

  /** The layers that the user may not read, and that the application does without. */
  private final Set<Layer> denied = ConcurrentHashMap.newKeySet();

  /**
   * @param required the layers that the application has asked for: none of an optional location, or
   *     of a default profile
   */
  private record Location(
      String name, boolean isOptional, List<Layer> layers, List<Layer> required) {}

  /** The keys whose values are in the environment, and the cluster that they are from. */
  record Loaded(ClientConfig cluster, Map<Bytes, KeyValue> keys) {}

  /** The sources of one location. Later ones override earlier ones. */
  record Sources(String mark, List<EnumerablePropertySource<?>> all) {}

  Imports(ConfigurableEnvironment environment, Decryption decryption) {
    this.decryption = decryption;
    this.environment = environment;
    String[] active = environment.getActiveProfiles();
    List<String> profiles = List.of(active.length > 0 ? active : environment.getDefaultProfiles());
    String application = environment.getProperty("spring.application.name", "application");
    boolean isLenient =
        "ignore".equalsIgnoreCase(environment.getProperty("spring.config.on-not-found"));
    List<Location> found = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof ImportResolver.Mark mark) {
        boolean isOptional = mark.isOptional || isLenient;
        found.add(
            new Location(
                mark.getName(),
                isOptional,
                Layer.of(mark.path, application, profiles),
                isOptional ? List.of() : Layer.of(mark.path, application, List.of(active))));
      }
    }
    this.locations = List.copyOf(found);
  }

  /** Whether there are imports that have not been read. */
  boolean isPending() {
    return loaded == null && !locations.isEmpty();
  }

  Optional<Loaded> loaded() {
    return Optional.ofNullable(loaded);
  }

  List<KeyRange> ranges() {
    return layers().stream().map(Layer::range).distinct().toList();
  }

  private List<Layer> layers() {
    return locations.stream()
        .flatMap(location -> location.layers().stream())
        .filter(layer -> !denied.contains(layer))
        .distinct()
        .toList();
  }

  /**
   * Reads all imports into the environment.
   *
   * @throws SetupException if a document is malformed, or a mandatory import cannot be had
   */
  void load(Client client) {
    Map<Bytes, KeyValue> keys;
    try {
      keys = read(client);
    } catch (EtcdException e) {
      requireOptional(client, e);
      keys = Map.of();
    }
    install(environment.getPropertySources(), parse(keys));
    warnOfShadows();
    loaded = new Loaded(client.config(), keys);
  }

  private void requireOptional(Client client, EtcdException failure) {
    NoServerHint hint = new NoServerHint(environment);
    for (Location location : locations) {
      if (!location.isOptional()) {
        throw new SetupException(
            "The import "
                + location.name()
                + " cannot be read from "
                + ShownEndpoints.of(client.config().endpoints())
                + ": "
                + failure.getMessage(),
            hint.addTo(
                "Check the cluster and the properties cornerstone.*, or import optional:"
                    + location.name()
                    + " to start without it.",
                failure),
            failure);
      }
    }
    LOG.warn("the application starts without its optional imports: {}", failure.getMessage());
  }

  /** Reads the keys of all imports, at one revision if their ranges fit a transaction. */
  Map<Bytes, KeyValue> read(Client client) {
    try {
      return readTogether(client);
    } catch (EtcdException e) {
      if (e.code() != StatusCode.PERMISSION_DENIED) {
        throw e;
      }
      layers().forEach(layer -> leaveOutIfDenied(client, layer));
      return readTogether(client);
    }
  }

  /** One denied range fails a whole transaction. A layer that has given values stays. */
  private void leaveOutIfDenied(Client client, Layer layer) {
    try {
      Calls.join(client.kv().get(layer.range()));
    } catch (EtcdException e) {
      if (e.code() != StatusCode.PERMISSION_DENIED) {
        throw e;
      }
      if (locations.stream().anyMatch(location -> location.required().contains(layer))
          || loaded().stream()
              .flatMap(last -> last.keys().keySet().stream())
              .anyMatch(layer.range()::contains)) {
        throw new EtcdException(
            e.code(), e.error().orElse(null), "the user may not read " + layer.key());
      }
      denied.add(layer);
      LOG.warn("the imports leave out {}, which the user may not read", layer.key());
    }
  }

  private Map<Bytes, KeyValue> readTogether(Client client) {
    List<Op> reads = ranges().stream().map(Op::get).toList();
    Map<Bytes, KeyValue> keys = new TreeMap<>();
    for (int from = 0; from < reads.size(); from += OPERATIONS_MAX) {
      List<Op> part = reads.subList(from, Math.min(from + OPERATIONS_MAX, reads.size()));
      TxnResult result = Calls.join(client.txn().then(part).commit());
      for (int i = 0; i < part.size(); i++) {
        result.get(i).kvs().forEach(kv -> keys.put(kv.key(), kv));
      }
    }
    return keys;
  }

  /**
   * The property sources for these keys.
   *
   * @throws SetupException if a document is malformed, or a mandatory import has no key
   */
  List<Sources> parse(Map<Bytes, KeyValue> keys) {
    return locations.stream().map(location -> parse(location, keys)).toList();
  }

  private Sources parse(Location location, Map<Bytes, KeyValue> keys) {
    List<EnumerablePropertySource<?>> sources = new ArrayList<>();
    boolean exists = false;
    for (Layer layer : location.layers()) {
      KeyRange range = layer.range();
      List<KeyValue> own = keys.values().stream().filter(kv -> range.contains(kv.key())).toList();
      if (!own.isEmpty()) {
        exists = true;
        sources.addAll(
            Values.sources(
                namePrefix(location.name()) + layer.key(),
                layer,
                own,
                environment::acceptsProfiles));
      }
    }
    if (!exists && !location.isOptional()) {
      throw new SetupException(
          "The import "
              + location.name()
              + " does not exist: the cluster has nothing at "
              + String.join(" or ", location.layers().stream().map(Layer::key).toList())
              + ".",
          "Put it there, behind cornerstone.key-prefix if that is set, or import optional:"
              + location.name()
              + ".");
    }
    return new Sources(
        location.name(),
        sources.stream().<EnumerablePropertySource<?>>map(decryption::apply).toList());
  }

  /** Notes the keys whose sources were installed. */
  void accept(Map<Bytes, KeyValue> keys) {
    warnOfShadows();
    loaded = new Loaded(loaded().orElseThrow().cluster(), keys);
  }

  private void warnOfShadows() {
    shadows.check(
        environment.getPropertySources(),
        source ->
            locations.stream()
                .anyMatch(location -> source.getName().startsWith(namePrefix(location.name()))));
  }

  /** Puts sources before their marks. Old ones go last, so a reader never misses a property. */
  static void install(MutablePropertySources target, List<Sources> next) {
    for (Sources sources : next) {
      String lower = sources.mark();
      for (PropertySource<?> source : sources.all()) {
        if (target.contains(source.getName())) {
          target.replace(source.getName(), source);
        } else {
          target.addBefore(lower, source);
        }
        lower = source.getName();
      }
      List<String> names = sources.all().stream().map(PropertySource::getName).toList();
      target.stream()
          .map(PropertySource::getName)
          .filter(name -> name.startsWith(namePrefix(sources.mark())) && !names.contains(name))
          .toList()
          .forEach(target::remove);
    }
  }

  private static String namePrefix(String mark) {
    return mark + " from ";
  }
}
