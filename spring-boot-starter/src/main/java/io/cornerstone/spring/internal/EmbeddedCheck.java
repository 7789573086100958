package io.cornerstone.spring.internal;

import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

/** Refuses properties that an embedded member would ignore, at the cost of a protection. */
public final class EmbeddedCheck {
  private static final String ENDPOINTS = "cornerstone.endpoints";

  private EmbeddedCheck() {}

  /** Checks an environment that enables the member. Call it before the member writes any data. */
  public static void run(Environment environment) {
    Binder binder = Binder.get(environment);
    if (hasEndpoints(binder) && !outranksEndpoints(environment)) {
      throw new SetupException(
          "Both cornerstone.endpoints and cornerstone.embedded.enabled are set, so the application"
              + " would not share the locks of the cluster at those endpoints.",
          "Remove cornerstone.endpoints, or set cornerstone.embedded.enabled=false. To replace the"
              + " endpoints on purpose, enable the member in a source of higher rank, such as a"
              + " profile.");
    }
    refuseFile(binder, "cornerstone.embedded.secret");
    refuseFile(binder, "cornerstone.embedded.accepted-secret");
  }

  private static boolean hasEndpoints(Binder binder) {
    return binder.bind(ENDPOINTS, Bindable.listOf(String.class)).orElse(List.of()).stream()
        .anyMatch(endpoint -> !endpoint.isBlank());
  }

  /** Whether a source enables the member above all sources that have endpoints. */
  private static boolean outranksEndpoints(Environment environment) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (has(source, ENDPOINTS) || has(source, ENDPOINTS + "[0]")) {
        return false;
      }
      if (has(source, "cornerstone.embedded.enabled")) {
        return true;
      }
    }
    return false;
  }

  private static boolean has(ConfigurationPropertySource source, String name) {
    return source.getConfigurationProperty(ConfigurationPropertyName.of(name)) != null;
  }

  private static void refuseFile(Binder binder, String secret) {
    if (!binder.bind(secret + ".file", String.class).orElse("").isBlank()) {
      throw new SetupException(
          "The property " + secret + ".file is unknown, so the member would not use that secret.",
          "Set %s itself. To read it from a file, give the file that name, and import its folder with spring.config.import=configtree:FOLDER/."
              .formatted(secret));
    }
  }
}
