package io.cornerstone.internal.text;

import io.cornerstone.internal.net.Endpoints;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads the switches of etcdctl for TLS, and warns of its variables that work differently here. No
 * warning quotes a value, which may be a secret.
 */
public final class EtcdctlVariables {
  private static final String SKIP_VERIFY = "ETCDCTL_INSECURE_SKIP_TLS_VERIFY";
  private static final Pattern TRUE = Pattern.compile("(?i)1|t|true");
  private static final Pattern FALSE = Pattern.compile("(?i)0|f|false");

  /** An endpoint that never uses TLS, whatever the variables say. */
  private static final Pattern PLAIN = Pattern.compile("(?s)(http|dns|unix)://.*");

  private final Map<String, String> environment;
  private final Consumer<String> warnings;

  /** Reads from this environment, and passes each warning on as one line. */
  public EtcdctlVariables(Map<String, String> environment, Consumer<String> warnings) {
    this.environment = environment;
    this.warnings = warnings;
  }

  /** Whether a switch that allows plain connections is off. Warns of a value that is no boolean. */
  public boolean isFalse(String name) {
    warnUnlessBoolean(name, "; set it to false for TLS");
    return FALSE.matcher(value(name)).matches();
  }

  /**
   * Whether etcdctl would skip the verification of servers, for which it also turns TLS on. The
   * caller only turns TLS on, so this warns that servers are still verified.
   *
   * @param endpoints as {@link Endpoints#split} returns them; empty for the default. If all have a
   *     scheme without TLS, the variable has no effect in etcdctl either, and is not read
   */
  public boolean asksToSkipVerification(List<String> endpoints) {
    if (!endpoints.isEmpty() && endpoints.stream().allMatch(PLAIN.asMatchPredicate())) {
      return false;
    }
    warnUnlessBoolean(SKIP_VERIFY, "");
    final boolean asks = TRUE.matcher(value(SKIP_VERIFY)).matches();
    if (asks) {
      warnings.accept(
          SKIP_VERIFY
              + " turns TLS on, but the server's certificate is still verified; if the JVM does not trust it, set ETCDCTL_CACERT to its CA");
    }
    return asks;
  }

  /**
   * Warns of a variable that etcdctl would follow, if it is set.
   *
   * @param instead what happens here, and the remedy
   */
  public void warnIfSet(String name, String instead) {
    if (!value(name).isEmpty()) {
      warnings.accept(name + " is ignored, although etcdctl would use it: " + instead);
    }
  }

  private void warnUnlessBoolean(String name, String remedy) {
    final String value = value(name);
    if (!value.isEmpty() && !TRUE.matcher(value).matches() && !FALSE.matcher(value).matches()) {
      warnings.accept(name + " has no effect, since it is neither true nor false" + remedy);
    }
  }

  private String value(String name) {
    return Typed.value(environment.getOrDefault(name, ""));
  }
}
