package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagType;
import io.cornerstone.cli.flags.FlagType.BadValueException;
import io.cornerstone.cli.flags.FlagValues;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Resolves which features are enabled, from {@code --feature-gates} and the experimental switches
 * that preceded it.
 */
public final class Features {
  private static final String ALL_ALPHA = "AllAlpha";
  private static final String ALL_BETA = "AllBeta";

  private Features() {}

  /**
   * Parses {@code --feature-gates}. {@code AllAlpha} and {@code AllBeta} set all features of that
   * stage that are not named themselves.
   */
  static Map<Feature, Boolean> parse(String text) {
    Map<Feature, Boolean> named = new EnumMap<>(Feature.class);
    Map<Feature, Boolean> grouped = new EnumMap<>(Feature.class);
    for (String part : text.split(",", -1)) {
      if (part.isBlank()) {
        continue;
      }
      int equals = part.indexOf('=');
      String gate = part.substring(0, Math.max(equals, 0)).strip();
      if (gate.isEmpty()) {
        throw new BadValueException("missing bool value for " + part.strip());
      }
      boolean isOn = FlagType.SWITCH.parser().parse(part.substring(equals + 1).strip());
      switch (gate) {
        case ALL_ALPHA -> putAll(grouped, true, isOn);
        case ALL_BETA -> putAll(grouped, false, isOn);
        default ->
            named.put(
                Feature.of(gate)
                    .orElseThrow(() -> new BadValueException("unrecognized feature gate: " + gate)),
                isOn);
      }
    }
    grouped.forEach(named::putIfAbsent);
    return named;
  }

  private static void putAll(Map<Feature, Boolean> gates, boolean isAlpha, boolean isOn) {
    for (Feature feature : Feature.values()) {
      if (feature.isAlpha() == isAlpha) {
        gates.put(feature, isOn);
      }
    }
  }

  /**
   * Returns the state of every feature.
   *
   * @throws BadUsageException if a feature is set both by its switch and by {@code
   *     --feature-gates}, is not supported, or requires another feature that is off
   */
  static Map<Feature, Boolean> of(FlagValues values) {
    Map<Feature, Boolean> all = new EnumMap<>(Feature.class);
    for (Feature feature : Feature.values()) {
      all.put(feature, feature.isOnByDefault());
    }
    Map<Feature, Boolean> gates = values.get(OtherFlags.FEATURE_GATES);
    OtherFlags.switches()
        .forEach((feature, flag) -> {
          if (values.isGiven(flag)) {
            rejectBoth(feature, flag, gates);
            all.put(feature, values.get(flag));
          }
        });
    all.putAll(gates);
    check(all);
    return all;
  }

  /** Returns a warning for each gate that differs from its default and has no effect. */
  public static List<String> warnings(FlagValues values) {
    return values.get(OtherFlags.FEATURE_GATES).entrySet().stream()
        .filter(gate -> gate.getValue() != gate.getKey().isOnByDefault())
        .map(Map.Entry::getKey)
        .filter(feature -> !feature.whyWithoutEffect().isEmpty())
        .map(feature ->
            "feature gate %s has no effect: %s"
                .formatted(feature.gate(), feature.whyWithoutEffect()))
        .toList();
  }

  private static void rejectBoth(Feature feature, Flag<Boolean> flag, Map<Feature, Boolean> gates) {
    if (gates.containsKey(feature)) {
      throw new BadUsageException(
          "cannot specify both --%s and --feature-gates=%s: use --feature-gates alone"
              .formatted(flag.name(), feature.gate()));
    }
  }

  private static void check(Map<Feature, Boolean> all) {
    if (isOn(all, Feature.LEASE_CHECKPOINT_PERSIST) && !isOn(all, Feature.LEASE_CHECKPOINT)) {
      throw new BadUsageException(
          "enabling feature gate LeaseCheckpointPersist requires enabling feature gate"
              + " LeaseCheckpoint");
    }
    if (isOn(all, Feature.SET_MEMBER_LOCAL_ADDR)) {
      throw new BadUsageException(
          "feature gate SetMemberLocalAddr is not supported: the operating system chooses the"
              + " source address of peer connections");
    }
  }

  static boolean isOn(Map<Feature, Boolean> features, Feature feature) {
    return Boolean.TRUE.equals(features.get(feature));
  }
}
