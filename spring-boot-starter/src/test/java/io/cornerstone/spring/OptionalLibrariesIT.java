package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Starts an application without all optional libraries, and with each one alone. The jars are
 * really absent, so a class that names one of them too early fails.
 */
@WithCluster
@EnabledIfSystemProperty(
    named = "cornerstone.libraries",
    matches = "true",
    disabledReason = "tools/spring/test runs it")
class OptionalLibrariesIT {
  /** How the names of a library's jars begin, and a part of the name or type of its bean. */
  private enum Library {
    NONE("\\s", "cornerstoneCoordinator"),
    ACTUATOR("spring-boot-(actuator|health)|micrometer-(commons|observation)", "HealthIndicator"),
    MICROMETER("micrometer-", "Meters"),
    JACKSON("jackson-|spring-boot-jackson", "Jackson"),
    SHEDLOCK("shedlock-core", "LockProvider"),
    INTEGRATION(
        "spring-(integration|messaging|tx)|react|micrometer-(commons|observation)", "LockRegistry"),
    CLOUD_COMMONS("spring-cloud-commons|spring-security-crypto", "DiscoveryClient"),
    CLOUD_CONTEXT("spring-cloud-context|spring-security-crypto", "cornerstoneCoordinator"),
    SERVER("cornerstone-server-embedded", "SingleMember");

    final String jars;
    final String bean;

    Library(String jars, String bean) {
      this.jars = jars;
      this.bean = bean;
    }
  }

  /** These have classes that name the optional libraries, so each application loads them anew. */
  private static final String REQUIRED =
      "test-classes|cornerstone-(client-core|spring-boot-starter)-"
          + "|spring-(boot|boot-autoconfigure)-\\d";

  /** Loaded once, without any optional library, since that takes most of the time. */
  private static final ClassLoader SHARED =
      new URLClassLoader(
          urls(
              "cornerstone-client-(core|recipes)-|grpc-|proto|guava|failureaccess|perfmark|gson"
                  + "|spring-(core|beans|context|aop|expression)-\\d|commons-logging"
                  + "|micrometer-(commons|observation)|slf4j-api|resilience4j|jspecify"),
          ClassLoader.getPlatformClassLoader()) {
        /** Leaves the client's adapters for Jackson and Micrometer to the applications. */
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
          if (name.startsWith("io.cornerstone.client.json.")
              || name.startsWith("io.cornerstone.client.observe.micrometer.")) {
            throw new ClassNotFoundException(name);
          }
          return super.findClass(name);
        }
      };

  private static URL[] urls(String jars) {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      File file = new File(entry);
      if (file.getName().matches("(" + jars + ").*")) {
        try {
          urls.add(file.toURI().toURL());
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    return urls.toArray(URL[]::new);
  }

  private static String beansWith(String jars, String... arguments) throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    // Threads may still end, so it stays open.
    ClassLoader loader = new URLClassLoader(urls(REQUIRED + "|" + jars), SHARED);
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return loader
          .loadClass(BareApplication.class.getName())
          .getMethod("run", String[].class)
          .invoke(null, (Object) arguments)
          .toString();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @ParameterizedTest
  @EnumSource
  void switchesOnWhatTheLibraryAllowsAndNothingElse(Library library, TestNamespace keys)
      throws Exception {
    String beans =
        beansWith(
            library.jars + (library == Library.SERVER ? "|jose4j" : ""),
            "--spring.main.banner-mode=off",
            "--spring.backgroundpreinitializer.ignore=" + (library != Library.NONE),
            "--cornerstone.key-prefix=" + keys.prefix(),
            "--cornerstone.embedded.voters=1",
            library == Library.SERVER
                ? "--cornerstone.embedded.enabled=true"
                : "--cornerstone.endpoints=" + keys.endpoints().get(0));
    assertThat(beans).contains(library.bean);
    for (Library other : Library.values()) {
      if (other != library && !other.bean.equals(Library.NONE.bean)) {
        assertThat(beans).doesNotContain(other.bean);
      }
    }
  }

  @Test
  void explainsAnEmbeddedMemberWithoutTheServer() {
    assertThatThrownBy(() ->
            beansWith(
                Library.NONE.jars,
                "--spring.main.banner-mode=off",
                "--cornerstone.embedded.enabled=true"))
        .rootCause()
        .hasMessageContaining("the server is not on the class path");
  }
}
