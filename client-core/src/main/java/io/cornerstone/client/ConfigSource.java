package io.cornerstone.client;

import io.cornerstone.client.internal.config.ConfigFile;
import io.cornerstone.client.internal.config.Setting;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.EtcdctlVariables;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.text.Spelling;
import io.cornerstone.internal.text.Typed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings of a configuration before they are parsed.
 *
 * @param values by name, such as {@code call-timeout}
 * @param labels by name: the text that messages use for the setting, if it is not the name
 * @param fromFile the names whose values come from a file, which messages do not quote
 * @param needsTls whether etcdctl's variables demand TLS, and no other source has set the endpoints
 */
record ConfigSource(
    Map<String, String> values,
    Map<String, String> labels,
    Set<String> fromFile,
    boolean needsTls) {
  private static final Log LOG = Log.of(ConfigSource.class);
  private static final String OURS = "CORNERSTONE_CLIENT_";
  private static final String FILE = OURS + "CONFIG";
  private static final String ETCDCTL_TOKEN = "ETCDCTL_AUTH_JWT_TOKEN";
  private static final String ETCDCTL_SRV = "ETCDCTL_DISCOVERY_SRV";
  private static final String ETCDCTL_USER = "ETCDCTL_USER";
  private static final String ETCDCTL_PASSWORD = "ETCDCTL_PASSWORD";
  private static final Set<String> PASSWORDS = Set.of("password", "password-file");
  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,4}");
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
    this(new TreeMap<>(), new TreeMap<>(), new HashSet<>(), false);
  }

  static ConfigSource of(Map<String, String> values) {
    ConfigSource source = new ConfigSource();
    values.forEach((name, value) -> {
      boolean isQuotable = ConfigReader.NAMES.contains(name) || Setting.isPlain(name, value);
      String label = isQuotable ? name : "one that may be a password";
      source.put(name, ConfigFile.clean(name, value), label);
    });
    return source;
  }

  static ConfigSource ofFile(Path file) {
    ConfigSource source = read(file);
    if (source.values.isEmpty()) {
      warnOfEmpty(file);
    }
    return source;
  }

  private static ConfigSource read(Path file) {
    ConfigSource source = new ConfigSource();
    Map<String, Setting> last = new TreeMap<>();
    ConfigFile.read(file).forEach(setting -> last.put(setting.name(), setting));
    last.forEach((name, setting) -> {
      boolean isQuotable = ConfigReader.NAMES.contains(name) || setting.isQuotable();
      String place = isQuotable ? name + " in " : "line " + setting.line() + " of ";
      source.put(name, setting.value(), place + file);
    });
    source.fromFile.addAll(source.values.keySet());
    return source;
  }

  private static void warnOfEmpty(Path file) {
    LOG.warn(
        "the client's configuration {} has no settings; unless they are set elsewhere, the client connects to 127.0.0.1:2379, without a key prefix or a login",
        file);
  }

  static ConfigSource ofEnvironment(Map<String, String> environment) {
    ConfigSource source = ofEtcdctl(environment);
    String file = variable(environment, FILE);
    ConfigSource ofFile = file.isEmpty() ? new ConfigSource() : read(FileNames.path(file));
    ConfigSource ours = ofOurs(environment);
    source.putAll(ofFile);
    source.putAll(ours);
    source.refuseNearMisses(environment);
    if (!file.isEmpty() && ofFile.values.isEmpty() && !source.hasEndpoints()) {
      warnOfEmpty(FileNames.path(file));
    }
    boolean needsTls = false;
    if (!ofFile.hasEndpoints() && !ours.hasEndpoints()) {
      EtcdctlVariables etcdctl = new EtcdctlVariables(environment, LOG::warn);
      needsTls = source.demandsTls(etcdctl);
      source.warnOfIgnored(etcdctl);
    }
    return new ConfigSource(source.values, source.labels, source.fromFile, needsTls);
  }

  /**
   * A misspelled variable would leave its setting at the default. Scripts have their own variables
   * beside those of etcdctl, so these count only while the setting has no value.
   */
  private void refuseNearMisses(Map<String, String> environment) {
    List<String> wanted = new ArrayList<>(List.of("cornerstone.client.config"));
    ConfigReader.NAMES.forEach(name -> wanted.add("cornerstone.client." + name));
    Map<String, String> etcdctl = new TreeMap<>(ETCDCTL);
    etcdctl.put(ETCDCTL_SRV, "endpoints");
    if (ConfigReader.LOGINS.stream().noneMatch(values::containsKey)) {
      etcdctl.putAll(Map.of(ETCDCTL_USER, "user", ETCDCTL_TOKEN, "token"));
    } else if (comesFrom("user", ETCDCTL_USER) && !values.containsKey("password-file")) {
      etcdctl.put(ETCDCTL_PASSWORD, "password");
    }
    etcdctl.forEach((variable, name) -> {
      if (!values.containsKey(name)) {
        wanted.add(variable.replaceFirst("_", "."));
      }
    });
    environment.forEach((variable, value) -> {
      if (isSet(value) && !variable.startsWith(OURS) && !etcdctl.containsKey(variable)) {
        Spelling.nearest(variable, wanted).ifPresent(meant -> refuse(variable, meant));
      }
    });
  }

  private static void refuse(String variable, String meant) {
    throw new IllegalArgumentException(
        Printable.of(
            "the variable %s is unknown; rename it to %s, or remove it"
                .formatted(variable, meant.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"))));
  }

  private boolean demandsTls(EtcdctlVariables etcdctl) {
    boolean forTransport = etcdctl.isFalse("ETCDCTL_INSECURE_TRANSPORT");
    boolean forDiscovery = usesEtcdctlDomain() && etcdctl.isFalse("ETCDCTL_INSECURE_DISCOVERY");
    boolean forVerification = etcdctl.asksToSkipVerification(endpoints());
    return forTransport || forDiscovery || forVerification;
  }

  /** Warns of the variables with which etcdctl would choose other endpoints or another login. */
  private void warnOfIgnored(EtcdctlVariables etcdctl) {
    if (usesEtcdctlDomain()) {
      etcdctl.warnIfSet(
          "ETCDCTL_DISCOVERY_SRV_NAME",
          "the client reads the SRV records without that suffix; for other members, set ETCDCTL_ENDPOINTS instead");
    } else {
      etcdctl.warnIfSet(ETCDCTL_SRV, "the client uses ETCDCTL_ENDPOINTS; unset one of them");
    }
    if (comesFrom("user", ETCDCTL_USER)) {
      etcdctl.warnIfSet(ETCDCTL_TOKEN, "the client logs in with ETCDCTL_USER; unset one of them");
    }
    if (comesFrom("password", ETCDCTL_USER)) {
      etcdctl.warnIfSet(
          ETCDCTL_PASSWORD, "the client takes the password that follows the colon in ETCDCTL_USER");
    }
  }

  private static ConfigSource ofOurs(Map<String, String> environment) {
    ConfigSource source = new ConfigSource();
    environment.forEach((variable, value) -> {
      if (variable.startsWith(OURS)
          && !variable.equals(FILE)
          && isSet(value)
          && !Spelling.isOfKubernetes(variable, value)) {
        String name = variable.substring(OURS.length()).toLowerCase(Locale.ROOT).replace('_', '-');
        source.put(name, ConfigFile.clean(name, Typed.withoutReturn(value)), variable);
      }
    });
    return source;
  }

  private static ConfigSource ofEtcdctl(Map<String, String> environment) {
    ConfigSource source = new ConfigSource();
    String domain = variable(environment, ETCDCTL_SRV);
    if (!domain.isEmpty()) {
      source.put("endpoints", "srv://" + domain, ETCDCTL_SRV);
    }
    ETCDCTL.forEach((variable, name) -> {
      if (isSet(environment.getOrDefault(variable, ""))) {
        source.put(name, variable(environment, variable), variable);
      }
    });
    String user = Typed.login(environment.getOrDefault(ETCDCTL_USER, ""));
    String password = Typed.withoutReturn(environment.getOrDefault(ETCDCTL_PASSWORD, ""));
    int colon = user.indexOf(':');
    if (colon >= 0) {
      source.put("user", user.substring(0, colon), ETCDCTL_USER);
      source.put("password", user.substring(colon + 1), ETCDCTL_USER);
    } else if (!user.isEmpty()) {
      source.put("user", user, ETCDCTL_USER);
      if (!password.isEmpty()) {
        source.put("password", password, ETCDCTL_PASSWORD);
      }
    } else {
      source.put("token", variable(environment, ETCDCTL_TOKEN), ETCDCTL_TOKEN);
    }
    return source;
  }

  private static boolean isSet(String variableValue) {
    return !Typed.withoutReturn(variableValue).isEmpty();
  }

  private static String variable(Map<String, String> environment, String name) {
    return Typed.value(environment.getOrDefault(name, ""));
  }

  /**
   * The endpoints, which may still be malformed; empty if they are not set.
   *
   * @throws IllegalArgumentException if the list cannot be split
   */
  List<String> endpoints() {
    try {
      return Endpoints.split(values.getOrDefault("endpoints", ""));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(label("endpoints") + ": " + e.getMessage(), e);
    }
  }

  private boolean hasEndpoints() {
    return values.containsKey("endpoints");
  }

  /** Whether the endpoints are etcdctl's domain, and only its records for TLS may be used. */
  boolean needsTlsRecords() {
    return needsTls && usesEtcdctlDomain();
  }

  private boolean usesEtcdctlDomain() {
    return comesFrom("endpoints", ETCDCTL_SRV);
  }

  private boolean comesFrom(String name, String variable) {
    return values.containsKey(name) && label(name).equals(variable);
  }

  /** The text that messages use for a value. A typo in a file can join it with the password. */
  String shown(String name) {
    String value = values.getOrDefault(name, "").trim();
    return fromFile.contains(name) && !NUMBER.matcher(value).matches() ? "this text" : value;
  }

  /** The text that messages use for a setting. */
  String label(String name) {
    return labels.getOrDefault(name, name);
  }

  /**
   * An empty value counts as not set. Unknown names and empty endpoints are kept, so that they are
   * reported.
   */
  private void put(String name, String value, String label) {
    if (value.isEmpty() && ConfigReader.NAMES.contains(name) && !name.equals("endpoints")) {
      return;
    }
    values.put(name, value);
    labels.put(name, label);
  }

  /**
   * Overrides settings. A user with its password, a token and a token file replace each other. So
   * do a password and a password file.
   */
  private void putAll(ConfigSource overrides) {
    if (ConfigReader.LOGINS.stream().anyMatch(overrides.values::containsKey)) {
      ConfigReader.LOGINS.forEach(values::remove);
      PASSWORDS.forEach(values::remove);
    }
    if (PASSWORDS.stream().anyMatch(overrides.values::containsKey)) {
      PASSWORDS.forEach(values::remove);
    }
    values.putAll(overrides.values);
    labels.putAll(overrides.labels);
    fromFile.removeAll(overrides.values.keySet());
    fromFile.addAll(overrides.fromFile);
  }
}
