package io.cornerstone.client;

import io.cornerstone.client.internal.config.ConfigFile;
import io.cornerstone.internal.input.FileNames;
import io.cornerstone.internal.input.Typed;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a configuration before they are parsed.
 *
 * @param values by name, such as {@code call-timeout}
 * @param labels by name: the text that messages use for the setting, if it is not the name
 */
record ConfigSource(Map<String, String> values, Map<String, String> labels) {
  private static final String OURS = "CORNERSTONE_CLIENT_";
  private static final String FILE = OURS + "CONFIG";
  private static final Map<String, String> ETCDCTL =
      Map.of(
          "ETCDCTL_ENDPOINTS", "endpoints",
          "ETCDCTL_DIAL_TIMEOUT", "connect-timeout",
          "ETCDCTL_COMMAND_TIMEOUT", "call-timeout",
          "ETCDCTL_KEEPALIVE_TIME", "ping-interval",
          "ETCDCTL_KEEPALIVE_TIMEOUT", "ping-timeout",
          "ETCDCTL_CACERT", "trusted-ca-file",
          "ETCDCTL_CERT", "cert-file",
          "ETCDCTL_KEY", "key-file");

  private ConfigSource() {
    this(new TreeMap<>(), new TreeMap<>());
  }

  static ConfigSource of(Map<String, String> values) {
    ConfigSource source = new ConfigSource();
    values.forEach((name, value) -> source.put(name, ConfigFile.clean(name, value), name));
    return source;
  }

  static ConfigSource ofFile(Path file) {
    ConfigSource source = new ConfigSource();
    ConfigFile.read(file).forEach((name, value) -> source.put(name, value, name + " in " + file));
    return source;
  }

  static ConfigSource ofEnvironment(Map<String, String> environment) {
    ConfigSource source = ofEtcdctl(environment);
    String file = variable(environment, FILE);
    if (!file.isEmpty()) {
      source.putAll(ofFile(FileNames.path(file)));
    }
    source.putAll(ofOurs(environment));
    return source;
  }

  private static ConfigSource ofOurs(Map<String, String> environment) {
    ConfigSource source = new ConfigSource();
    environment.forEach(
        (variable, value) -> {
          if (variable.startsWith(OURS) && !variable.equals(FILE) && !value.isEmpty()) {
            String name =
                variable.substring(OURS.length()).toLowerCase(Locale.ROOT).replace('_', '-');
            source.put(name, ConfigFile.clean(name, Typed.withoutReturn(value)), variable);
          }
        });
    return source;
  }

  private static ConfigSource ofEtcdctl(Map<String, String> environment) {
    ConfigSource source = new ConfigSource();
    String domain = variable(environment, "ETCDCTL_DISCOVERY_SRV");
    if (!domain.isEmpty()) {
      source.put("endpoints", "srv://" + domain, "ETCDCTL_DISCOVERY_SRV");
    }
    ETCDCTL.forEach(
        (variable, name) -> source.put(name, variable(environment, variable), variable));
    String user = Typed.login(environment.getOrDefault("ETCDCTL_USER", ""));
    String password = Typed.withoutReturn(environment.getOrDefault("ETCDCTL_PASSWORD", ""));
    int colon = user.indexOf(':');
    if (colon >= 0) {
      source.put("user", user.substring(0, colon), "ETCDCTL_USER");
      source.put("password", user.substring(colon + 1), "ETCDCTL_USER");
    } else if (!user.isEmpty()) {
      source.put("user", user, "ETCDCTL_USER");
      if (!password.isEmpty()) {
        source.put("password", password, "ETCDCTL_PASSWORD");
      }
    }
    return source;
  }

  private static String variable(Map<String, String> environment, String name) {
    return Typed.value(environment.getOrDefault(name, ""));
  }

  /** The text that messages use for a setting. */
  String label(String name) {
    return labels.getOrDefault(name, name);
  }

  /** An empty value counts as not set. An unknown name is kept, so that it is reported. */
  private void put(String name, String value, String label) {
    if (value.isEmpty() && ConfigReader.NAMES.contains(name)) {
      return;
    }
    values.put(name, value);
    labels.put(name, label);
  }

  /** Overrides settings. A password is kept only together with its user. */
  private void putAll(ConfigSource overrides) {
    if (overrides.values.containsKey("user")) {
      values.remove("password");
    }
    values.putAll(overrides.values);
    labels.putAll(overrides.labels);
  }
}
