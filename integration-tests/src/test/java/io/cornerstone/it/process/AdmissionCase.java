package io.cornerstone.it.process;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One start of a server: the settings of a row, for one side and in one form. */
record AdmissionCase(AdmissionRow row, Side side, Form form) {
  private static final String TOP = "top:";
  private static final Set<String> FOR_BOTH_SIDES =
      Set.of("cipher-suites", "tls-min-version", "tls-max-version", "host-whitelist");
  private static final Set<String> LISTS =
      Set.of("allowed-cn", "allowed-hostname", "cipher-suites");

  /** The settings of the clients also apply to the port for metrics. */
  enum Side {
    CLIENT,
    PEER;

    Side other() {
      return this == CLIENT ? PEER : CLIENT;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the flag for the key of a section; empty if there is none. */
    String flag(String key) {
      return switch (key) {
        case "crl-file" -> word() + "-crl-file";
        case "allowed-hostname" -> word() + "-cert-allowed-hostname";
        case "allowed-cn" -> this == PEER ? "peer-cert-allowed-cn" : "";
        case "skip-client-san-verification" -> this == PEER ? "peer-" + key : "";
        default -> this == PEER && !FOR_BOTH_SIDES.contains(key) ? "peer-" + key : key;
      };
    }
  }

  enum Form {
    FLAG,
    VARIABLE,
    KEY,
    /** As {@link #KEY}, but the top-level keys come before the sections. */
    KEY_BEFORE_SECTION
  }

  /** Arguments and environment of a server. */
  record Input(List<String> arguments, Map<String, String> variables) {}

  /** Returns the cases of a row, without the forms that etcd lacks. */
  static Stream<AdmissionCase> of(AdmissionRow row) {
    return Stream.of(Side.values())
        .flatMap(side -> Stream.of(Form.values()).map(form -> new AdmissionCase(row, side, form)))
        .filter(one -> !one.ports().isEmpty() && one.isWanted() && one.exists());
  }

  /** Returns the ports that the row judges on this side. */
  List<String> ports() {
    return row.ports().stream().filter(port -> port.equals("peer") == (side == Side.PEER)).toList();
  }

  /** Returns the flags that the settings stand for. */
  Stream<String> flags() {
    return settings().keySet().stream().map(side::flag);
  }

  private boolean isWanted() {
    List<String> forms = row.forms();
    boolean hasTopLevelKey = row.settings().stream().anyMatch(setting -> setting.startsWith(TOP));
    return switch (form) {
      case FLAG -> forms.contains("flag");
      case VARIABLE -> forms.contains("variable");
      case KEY -> forms.contains("key") || forms.contains("later");
      case KEY_BEFORE_SECTION ->
          hasTopLevelKey && (forms.contains("key") || forms.contains("earlier"));
    };
  }

  private boolean exists() {
    return settings().keySet().stream().allMatch(this::exists);
  }

  private boolean exists(String key) {
    if (key.startsWith(TOP)) {
      return isFile() && !side.flag(key.substring(TOP.length())).isEmpty();
    }
    return isFile() ? !key.equals("crl-file") : !side.flag(key).isEmpty();
  }

  private boolean isFile() {
    return form == Form.KEY || form == Form.KEY_BEFORE_SECTION;
  }

  private static Map<String, String> certificateOnly() {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("cert-file", "member.pem");
    settings.put("key-file", "member.key");
    return settings;
  }

  private Map<String, String> settings() {
    Map<String, String> settings = certificateOnly();
    for (String setting : row.settings()) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(setting);
      if (setting.startsWith("-")) {
        settings.remove(setting.substring(1));
      } else if (!parts.get(0).endsWith("-url")) {
        settings.put(parts.get(0), spelledOut(parts.get(1)));
      }
    }
    return settings;
  }

  private static String spelledOut(String value) {
    return Splitter.on(',')
        .splitToStream(value.replace('~', ' '))
        .map(part -> AdmissionCallers.SUITES.getOrDefault(part, part))
        .collect(joining(","));
  }

  /**
   * Returns the input for a server, and writes its configuration file if it has one.
   *
   * @param files has the files that the settings name
   * @param directory is for this start alone
   * @param numbers the number of each port
   */
  Input input(Path files, Path directory, Map<String, Integer> numbers) throws IOException {
    Map<String, String> common = new LinkedHashMap<>();
    common.put("data-dir", directory.resolve("data").toString());
    common.put("unsafe-no-fsync", "true");
    common.put("heartbeat-interval", "10"); // etcd waits for an election before it serves.
    common.put("election-timeout", "100");
    common.put("listen-client-urls", urls("client", numbers));
    common.put("advertise-client-urls", urls("client", numbers));
    common.put("listen-peer-urls", urls("peer", numbers));
    common.put("initial-advertise-peer-urls", urls("peer", numbers));
    common.put("initial-cluster", "default=" + urls("peer", numbers).replace(",", ",default="));
    for (String port : List.of("metrics", "client-http")) {
      if (ports().contains(port)) {
        common.put("listen-" + port + "-urls", urls(port, numbers));
      }
    }
    Map<String, String> own = withPaths(settings(), files);
    Map<String, String> other = withPaths(certificateOnly(), files);
    return isFile() ? inFile(common, own, other, directory) : inArguments(common, own, other);
  }

  private String urls(String port, Map<String, Integer> numbers) {
    String schemes =
        row.settings().stream()
            .filter(setting -> setting.startsWith(port + "-url="))
            .map(setting -> setting.substring(setting.indexOf('=') + 1))
            .filter(any -> port.equals("peer") == (side == Side.PEER))
            .findFirst()
            .orElse("https");
    return Splitter.on(',')
        .splitToStream(schemes)
        .map(scheme -> scheme + "://127.0.0.1:" + numbers.get(port))
        .collect(joining(","));
  }

  private static Map<String, String> withPaths(Map<String, String> settings, Path files) {
    settings.replaceAll((key, value) ->
        key.endsWith("-file") && value.contains(".") ? files.resolve(value).toString() : value);
    return settings;
  }

  private Input inArguments(
      Map<String, String> common, Map<String, String> own, Map<String, String> other) {
    List<String> arguments = new ArrayList<>();
    Map<String, String> variables = new LinkedHashMap<>();
    common.forEach((flag, value) -> arguments.add("--" + flag + "=" + value));
    other.forEach((key, value) -> arguments.add("--" + side.other().flag(key) + "=" + value));
    own.forEach((key, value) -> {
      String flag = side.flag(key);
      if (form == Form.FLAG) {
        arguments.add("--" + flag + "=" + value);
      } else {
        variables.put("ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_'), value);
      }
    });
    return new Input(arguments, variables);
  }

  private Input inFile(
      Map<String, String> common, Map<String, String> own, Map<String, String> other, Path folder)
      throws IOException {
    List<String> top = new ArrayList<>();
    List<String> sections = new ArrayList<>();
    common.forEach((key, value) -> top.add(key + ": " + value));
    sections.add(side.other().word() + "-transport-security:");
    other.forEach((key, value) -> sections.add("  " + key + ": " + yaml(key, value)));
    sections.add(side.word() + "-transport-security:");
    own.forEach((name, value) -> {
      String key = name.replace(TOP, "");
      if (name.startsWith(TOP) || FOR_BOTH_SIDES.contains(key)) {
        top.add(side.flag(key) + ": " + yaml(key, value));
      } else {
        sections.add("  " + key + ": " + yaml(key, value));
      }
    });
    List<String> lines = new ArrayList<>(sections);
    lines.addAll(form == Form.KEY ? lines.size() : 0, top);
    Path file = Files.write(folder.resolve("member.yaml"), lines);
    return new Input(List.of("--config-file=" + file), Map.of());
  }

  private static String yaml(String key, String value) {
    if (value.matches("true|false|null|[\\[\"].*")) {
      return value;
    }
    return LISTS.contains(key) ? "['" + value.replace(",", "', '") + "']" : "'" + value + "'";
  }

  @Override
  public String toString() {
    return "%s, %s: %s".formatted(side.word(), form, row);
  }
}
