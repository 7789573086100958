package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.internal.EmbeddedMember;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Each row has the variables, a profile and the base file of an application, by falling rank. */
class EmbeddedSettingsIT {
  @TempDir private Path data;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EMBEDDED_JION=a:1 | '' | embedded.enabled=true | Rename it to CORNERSTONE_EMBEDDED_JOIN
          '' | '' | embedded.enabled=true | CORNERSTONE_EMBEDDED_JOIN
          '' | '' | ALONE endpoints=127.0.0.1:1 | Remove cornerstone.endpoints
          '' | '' | ALONE endpoints[0]=127.0.0.1:1 | Remove cornerstone.endpoints
          '' | endpoints=127.0.0.1:1 | ALONE | cornerstone.embedded.enabled=false
          ENDPOINTS=127.0.0.1:1 | ALONE | endpoints=127.0.0.1:2 | Remove cornerstone.endpoints
          ENDPOINTS_0=127.0.0.1:1 | ALONE | '' | Remove cornerstone.endpoints
          ENDPOINTS=127.0.0.1:1 | ALONE embedded.join=127.0.0.1:2 | '' | Remove cornerstone.endpoints
          '' | '' | ALONE embedded.secret.file=hush | Set cornerstone.embedded.secret itself
          EMBEDDED_SECRET_FILE=hush | '' | ALONE | Set cornerstone.embedded.secret itself
          '' | '' | ALONE embedded.secret.file=${hush} | Set cornerstone.embedded.secret itself
          EMBEDDED_ACCEPTEDSECRET_FILE=hush | '' | ALONE | Set cornerstone.embedded.accepted-secret itself
          """)
  void refusesTheStartBeforeItWritesData(
      String variables, String profile, String file, String remedy) {
    application(variables, profile, file)
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains(remedy).doesNotContain("hush"));

    assertThat(data).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | ALONE | endpoints=127.0.0.1:1
          EMBEDDED_ENABLED=true EMBEDDED_VOTERS=1 | endpoints[0]=127.0.0.1:1 | ''
          '' | endpoints= | ALONE endpoints=127.0.0.1:1
          '' | '' | ALONE endpoints=${NOT_SET_ANYWHERE:} embedded.secret.file=${NOT_SET_ANYWHERE:}
          """)
  void usesTheMember(String variables, String profile, String file) {
    application(variables, profile, file)
        .run(context ->
            assertThat(context.getBean(CornerstoneConnectionDetails.class))
                .isInstanceOf(EmbeddedMember.class));
  }

  private ApplicationContextRunner application(String variables, String profile, String file) {
    return Contexts.bare()
        .withPropertyValues("cornerstone.embedded.data-dir=" + data)
        .withInitializer(context -> {
          MutablePropertySources sources = context.getEnvironment().getPropertySources();
          sources.addLast(
              new SystemEnvironmentPropertySource(
                  "pod-systemEnvironment", settings("CORNERSTONE_", variables)));
          sources.addLast(new MapPropertySource("profile", settings("cornerstone.", profile)));
          sources.addLast(new MapPropertySource("file", settings("cornerstone.", file)));
        });
  }

  private static Map<String, Object> settings(String prefix, String line) {
    Map<String, Object> settings = new HashMap<>();
    for (String setting :
        line.replace("ALONE", "embedded.enabled=true embedded.voters=1").split(" ", -1)) {
      String[] parts = setting.split("=", 2);
      if (parts.length == 2) {
        settings.put(prefix + parts[0], parts[1]);
      }
    }
    return settings;
  }
}
