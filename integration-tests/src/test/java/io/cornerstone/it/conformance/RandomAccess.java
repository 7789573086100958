package io.cornerstone.it.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Random commands of several users while an administrator changes their roles. Each one starts with
 * the user who sends it.
 */
final class RandomAccess {
  /** Creates three users and three roles. The tokens stay valid. */
  static final List<String> SETUP =
      List.of(
          "user add root pw",
          "user grant root root",
          "role add r0",
          "role add r1",
          "role add r2",
          "user add u0 pw",
          "user add u1 pw",
          "user add u2 pw",
          "auth enable",
          "login u0 pw",
          "login u1 pw",
          "login u2 pw",
          "login root pw");

  private static final String KEYS = "abcdef";
  private static final int NAMES = 3;

  private final Random random;

  RandomAccess(Random random) {
    this.random = random;
  }

  List<String> next() {
    List<String> lines = new ArrayList<>();
    int kind = random.nextInt(100);
    if (kind < 20) {
      lines.add("as root");
      lines.addAll(administration());
      return lines;
    }
    lines.add("as " + name("u"));
    if (kind < 70) {
      lines.add(operation());
    } else if (kind < 85) {
      lines.addAll(txn());
    } else if (kind < 97) {
      lines.add(lease());
    } else {
      lines.addAll(watch());
    }
    return lines;
  }

  private List<String> administration() {
    String role = name("r");
    if (random.nextInt(25) == 0) { // Otherwise each role would soon permit nearly everything.
      return List.of("role delete " + role, "role add " + role);
    }
    return switch (random.nextInt(6)) {
      case 0, 1, 2 -> {
        String range = permitted();
        String type = List.of("read", "write", "readwrite").get(random.nextInt(3));
        // A second permission for a range differs on purpose; see
        // docs/internals/etcd-compatibility.md.
        yield List.of(
            "role revoke " + role + " " + range,
            "role grant " + role + " " + type + " " + range,
            "role get " + role);
      }
      case 3 -> List.of("role revoke " + role + " " + permitted());
      case 4 -> List.of("user grant " + name("u") + " " + role);
      default -> List.of("user revoke " + name("u") + " " + role);
    };
  }

  private String name(String prefix) {
    return prefix + random.nextInt(NAMES);
  }

  private String key() {
    char first = KEYS.charAt(random.nextInt(KEYS.length()));
    return random.nextBoolean() ? "" + first : "" + first + KEYS.charAt(random.nextInt(2));
  }

  /** Returns a range that permissions accept. */
  private String permitted() {
    String from = key();
    String until = key();
    return switch (random.nextInt(5)) {
      case 0 -> from;
      case 1 -> from + " \\0";
      default -> from.compareTo(until) < 0 ? from + " " + until : from;
    };
  }

  private String range() {
    return random.nextInt(3) == 0 ? permitted() : key();
  }

  private String operation() {
    String previous = random.nextInt(4) == 0 ? " -prev" : "";
    String lease = random.nextInt(4) == 0 ? " lease=" + leaseId() : "";
    return switch (random.nextInt(5)) {
      case 0, 1 -> "get " + range();
      case 2, 3 -> "put " + key() + " " + random.nextInt(100) + previous + lease;
      default -> "del " + range() + previous;
    };
  }

  private int leaseId() {
    return 1 + random.nextInt(4);
  }

  private List<String> txn() {
    List<String> lines = new ArrayList<>(List.of("txn"));
    if (random.nextBoolean()) {
      lines.add("  if version " + key() + " is " + random.nextInt(2));
    }
    lines.add("  then " + operation());
    if (random.nextBoolean()) {
      lines.add("  else " + operation());
    }
    if (random.nextInt(3) == 0) {
      lines.add("  then txn");
      lines.add("    if version " + key() + " is 0");
      lines.add("    then " + operation());
    }
    return lines;
  }

  private String lease() {
    return switch (random.nextInt(6)) {
      case 0, 1 -> "grant 1000 id=" + leaseId();
      case 2 -> "revoke " + leaseId();
      case 3 -> "leases";
      default -> "ttl " + leaseId() + " -keys";
    };
  }

  /** Closes the stream: otherwise each write would send events to all earlier watchers. */
  private List<String> watch() {
    return List.of("stream s", "s create " + range(), "s take 1", "s close");
  }
}
