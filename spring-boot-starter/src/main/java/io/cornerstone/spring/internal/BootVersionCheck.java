package io.cornerstone.spring.internal;

import java.util.regex.Pattern;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurationImportEvent;
import org.springframework.boot.autoconfigure.AutoConfigurationImportListener;

/**
 * Ends the start on a Boot before 4, before the starter needs a class that it lacks. So this class
 * uses only what Boot 3 has too.
 */
public final class BootVersionCheck implements AutoConfigurationImportListener {
  private static final Pattern TOO_OLD = Pattern.compile("[0-3]\\..*");

  /** An application that excludes all auto-configurations can still use the other classes. */
  @Override
  public void onAutoConfigurationImportEvent(AutoConfigurationImportEvent event) {
    if (event.getCandidateConfigurations().stream()
        .anyMatch(name -> name.startsWith("io.cornerstone.spring."))) {
      run();
    }
  }

  /** For code that runs before the auto-configurations are chosen. */
  public static void run() {
    require(String.valueOf(SpringBootVersion.getVersion()));
  }

  static void require(String version) {
    if (TOO_OLD.matcher(version).matches()) {
      throw new SetupException(
          "The Cornerstone starter needs Spring Boot 4 or later, but this is Boot " + version + ".",
          "Upgrade to Boot 4. Or replace the starter with cornerstone-client-recipes, and declare a bean"
              + " Coordinator yourself.");
    }
  }
}
