package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.internal.SetupException;
import jakarta.annotation.PostConstruct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

class ImportIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private static SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .logStartupInfo(false)
        .registerShutdownHook(false)
        .properties("spring.main.banner-mode=off", "spring.cloud.inetutils.ignored-interfaces=.*");
  }

  private ConfigurableApplicationContext start(String imports, String... more) {
    return cluster.closing(
        application()
            .properties(cluster.properties(more).toArray(String[]::new))
            .run("--spring.config.import=" + imports));
  }

  /** The first marker can be applied before other changes of the same read; the second cannot. */
  private void awaitRefresh(ConfigurableApplicationContext context) {
    awaitMarker(context);
    awaitMarker(context);
  }

  private void awaitMarker(ConfigurableApplicationContext context) {
    Long revision = cluster.client().kv().put("config/shop/shop/marker", "").join().revision();
    Imports imports = context.getBean(Imports.class);
    eventually(() ->
        imports.loaded().orElseThrow().keys().values().stream()
            .anyMatch(kv -> kv.modRevision() == revision));
  }

  @Test
  void importsKeysAndDocumentsWithProfilesBeforeConditionsAreEvaluated() {
    cluster.put("config/shop/shop/limit", "7\n");
    cluster.put("config/shop/a.b", "base");
    cluster.put("config/shop,dev/a.b", "dev");
    cluster.put("config/shop,prod/a.b", "prod");
    cluster.put("config/shopping/leak", "x");
    cluster.put(
        "config/shop.yaml",
        "shop:\n  hosts: [a, b, c]\n  limit: 1\nc: base\n---\nspring.config.activate.on-profile: '!dev'\nc: other\n");
    cluster.put("config/shop-dev.yaml", "shop.hosts: [d]\nfeature: true");
    cluster.put("config/plain", "d=1\n#---\nspring.config.activate.on-profile=dev\nd=2\n");
    cluster.put("flags/single.value", "one");

    ConfigurableApplicationContext context =
        start(
            "cornerstone:config/shop.yaml,cornerstone:config/shop/,cornerstone:config/plain[.properties],cornerstone:flags/single.value,optional:cornerstone:none/",
            "spring.profiles.active=dev");

    Environment environment = context.getEnvironment();
    assertThat(Stream.of("a.b", "c", "d", "single.value", "leak").map(environment::getProperty))
        .containsExactly("dev", "base", "2", "one", null);
    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
    assertThat(context.getBean(Shop.class).getHosts()).containsExactly("d");
    assertThat(context.containsBean("feature")).isTrue();
  }

  @Test
  void eachFormOfALocationHasAKeyForTheProfile() {
    cluster.put("a.yml", "a: base");
    cluster.put("a-dev.yml", "a: dev");
    cluster.put("b.json", "{\"b\": \"base\"}");
    cluster.put("b-dev.json", "{\"b\": \"dev\"}");
    cluster.put("c", "c: base");
    cluster.put("c-dev", "c: dev");
    cluster.put("config/db.size", "base");
    cluster.put("config/db.size,dev", "dev");
    cluster.put("config/application/e", "base");
    cluster.put("config/application,dev/e", "dev");

    Environment environment =
        start(
                "cornerstone:a.yml,cornerstone:b.json,cornerstone:c[.yaml],cornerstone:config/db.size,cornerstone:",
                "spring.profiles.active=dev")
            .getEnvironment();

    assertThat(Stream.of("a", "b", "c", "db.size", "e").map(environment::getProperty))
        .containsOnly("dev");
  }

  @Test
  void takesTheEndpointsFromTheFileOfAProfile(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("application.properties"),
        "spring.config.import=cornerstone:\nspring.application.name=shop\na=local");
    Files.write(folder.resolve("application-prod.properties"), cluster.properties());
    cluster.put("config/application/a", "all");
    cluster.put("config/application/b", "all");
    cluster.put("config/shop/b", "own");

    Environment environment =
        cluster
            .closing(
                application().profiles("prod").run("--spring.config.location=" + folder.toUri()))
            .getEnvironment();

    assertThat(Stream.of("a", "b").map(environment::getProperty)).containsExactly("all", "own");
  }

  @Test
  void usesTheApplicationsOwnClientWithoutEndpoints() {
    cluster.put("config/shop/shop.limit", "7");

    ConfigurableApplicationContext context =
        cluster.closing(
            application()
                .initializers(starting ->
                    starting.getBeanFactory().registerSingleton("client", cluster.client()))
                .run("--spring.config.import=cornerstone:config/shop"));

    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
    cluster.put("config/shop/shop.limit", "8");
    eventually(() -> context.getBean(Shop.class).getLimit() == 8);
  }

  @Test
  void aMissingMalformedOrUnreachableImportEndsTheStart() {
    assertThatThrownBy(() -> start("cornerstone:config/shop.yaml"))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("cornerstone:config/shop.yaml does not exist");
    cluster.put("config/shop.yaml", "a: 1\npassword: [secret\n");
    assertThatThrownBy(() -> start("optional:cornerstone:config/shop.yaml"))
        .hasMessageContainingAll("config/shop.yaml cannot be read", "line 2")
        .hasMessageNotContaining("secret");
    cluster.beginOutage();
    assertThatThrownBy(() -> start("cornerstone:config/shop/", "cornerstone.await-cluster=100ms"))
        .isInstanceOf(SetupException.class)
        .hasMessageNotContaining("The import");
    assertThatThrownBy(() -> start("cornerstone:config/shop/", "cornerstone.call-timeout=100ms"))
        .hasMessageContaining("cornerstone:config/shop/ cannot be read from")
        .isInstanceOfSatisfying(
            SetupException.class,
            e -> assertThat(e.action()).contains("cornerstone.embedded.enabled=true"));
  }

  @Test
  void anOptionalImportArrivesAfterAnOutage() {
    cluster.put("config/shop/shop.limit", "7");
    cluster.beginOutage();

    Shop shop =
        start("optional:cornerstone:config/shop/", "cornerstone.call-timeout=400ms")
            .getBean(Shop.class);

    assertThat(shop.getLimit()).isEqualTo(1);
    cluster.endOutage();
    eventually(() -> shop.getLimit() == 7);
  }

  @Test
  void rebindsChangesAndNeverShowsABadValueToAPropertiesBean() {
    cluster.put("config/shop/shop/limit", "7");
    ConfigurableApplicationContext context = start("cornerstone:config/shop/");
    Shop shop = context.getBean(Shop.class);

    for (String bad : List.of("many", "-1", "${missing}")) {
      cluster.put("config/shop/shop/limit", bad);
      cluster.put("config/shop/greeting", "after " + bad.length());
      awaitRefresh(context);
      assertThat(context.getBean(Greeter.class).greeting()).isEqualTo("after " + bad.length());
      assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");
    }
    context.getBean(ContextRefresher.class).refresh();
    assertThat(shop.getLimit()).isEqualTo(7);
    assertThat(shop.seen).doesNotContain(-1);

    cluster
        .client()
        .txn()
        .then(Op.put("config/shop/shop/limit", "-2"), Op.put("config/shop/greeting", "with it"))
        .commit()
        .join();
    awaitRefresh(context);
    assertThat(context.getBean(Greeter.class).greeting()).isNotEqualTo("with it");

    cluster.put("config/shop/shop/limit", "8");
    cluster.client().kv().delete("config/shop/greeting").join();
    awaitRefresh(context);
    assertThat(shop.getLimit()).isEqualTo(8);
    assertThat(context.getBean(Greeter.class).greeting()).isEqualTo("none");
  }

  @Test
  void takesBackAValueThatOnlyALiveBeanRefuses() {
    cluster.put("config/shop/shop/limit", "7");
    ConfigurableApplicationContext context = start("cornerstone:config/shop/");

    cluster.put("config/shop/shop/limit", "13");
    cluster.put("config/shop/repeats", "often");
    awaitRefresh(context);

    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
    assertThat(context.getBean(Greeter.class).greeting()).isEqualTo("none");
  }

  @Test
  void takesBackAValueForWhichAListenerThrowsAnError() {
    cluster.put("config/shop/shop/limit", "7");
    ConfigurableApplicationContext context = start("cornerstone:config/shop/");
    context.addApplicationListener(event -> {
      if (event instanceof EnvironmentChangeEvent) {
        assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");
      }
    });

    cluster.put("config/shop/shop/limit", "8");
    awaitRefresh(context);

    assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");
    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
  }

  @Test
  void takesBackAValueThatReplacedADefault() {
    ConfigurableApplicationContext context = start("optional:cornerstone:config/shop/");

    cluster.put("config/shop/shop/limit", "13");
    cluster.put("config/shop/greeting", "hello");
    awaitRefresh(context);

    assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(1);
    assertThat(context.getBean(Greeter.class).greeting()).isEqualTo("hello");
  }

  @Test
  void keepsTheLastGoodDocument() {
    cluster.put("config/shop.yaml", "shop.limit: 7");
    cluster.put("config/shop/greeting", "hello");
    ConfigurableApplicationContext context =
        start("cornerstone:config/shop.yaml,optional:cornerstone:config/shop/");

    String cycle = "shop.limit: 8\na: &a {b: *a}";
    String repeated =
        "shop.limit: 8\na: &a [%s]\nb: [%s]".formatted("1,".repeat(200), "*a,".repeat(200));
    for (String bad : List.of("shop: [", "shop.limit 8", "shop.limit: many", cycle, repeated)) {
      cluster.put("config/shop.yaml", bad);
      awaitRefresh(context);
      assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");
    }
    cluster.client().kv().delete("config/shop.yaml").join();
    awaitRefresh(context);
    assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");

    cluster.client().kv().delete("config/shop/greeting").join();
    awaitRefresh(context);
    assertThat(context.getEnvironment().getProperty("greeting")).isNull();

    cluster.put("config/shop.yaml", "shop.limit: 8\n---\nshop.limit: 9");
    eventually(() -> context.getBean(Shop.class).getLimit() == 9);
    cluster.put("config/shop.yaml", "shop.limit: 8");
    eventually(() -> context.getBean(Shop.class).getLimit() == 8);
  }

  @Test
  void followsTheEmbeddedMember() {
    ConfigurableApplicationContext context =
        start(
            "optional:cornerstone:config/shop/",
            "cornerstone.endpoints=",
            "cornerstone.embedded.enabled=true",
            "cornerstone.embedded.voters=1");

    context.getBean(Client.class).kv().put("config/shop/shop/limit", "7").join();

    eventually(() -> context.getBean(Shop.class).getLimit() == 7);
    assertThat(cluster.under("config/")).isEmpty();
  }

  @Test
  void setsImportedLogLevels() {
    cluster.put("config/shop/logging.level.com.example.shop", "debug");
    String[] levels = new String[1];
    LoggingSystem recorder =
        new LoggingSystem() {
          @Override
          public void beforeInitialize() {}

          @Override
          public void setLogLevel(@Nullable String logger, @Nullable LogLevel level) {
            levels[0] = logger + "=" + level;
          }
        };

    cluster.closing(
        application()
            .properties(cluster.properties().toArray(String[]::new))
            .initializers(starting ->
                starting
                    .getBeanFactory()
                    .registerSingleton(
                        LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME, recorder))
            .run("--spring.config.import=cornerstone:config/shop/"));

    assertThat(levels).containsExactly("com.example.shop=DEBUG");
  }

  @Test
  void canBeSwitchedOff() {
    assertThat(
            start("cornerstone:none/", "cornerstone.config.enabled=false")
                .getBeansOfType(Imports.class))
        .isEmpty();
    ApplicationContextRunner runner =
        cluster.runner(CornerstoneConfigAutoConfiguration.class, RefreshAutoConfiguration.class);
    for (ApplicationContextRunner fixed :
        List.of(
            runner.withPropertyValues("cornerstone.config.refresh=false"),
            cluster
                .runner(CornerstoneConfigAutoConfiguration.class)
                .withClassLoader(new FilteredClassLoader("org.springframework.cloud")))) {
      fixed.run(context ->
          assertThat(context).hasSingleBean(Imports.class).doesNotHaveBean(Refresher.class));
    }
  }

  @ImportAutoConfiguration({
    CornerstoneAutoConfiguration.class,
    CornerstoneConfigAutoConfiguration.class,
    RefreshAutoConfiguration.class,
    ConfigurationPropertiesRebinderAutoConfiguration.class
  })
  @EnableConfigurationProperties(Shop.class)
  static class Application {
    @Bean
    @RefreshScope
    Greeter greeter(
        @Value("${greeting:none}") String greeting, @Value("${repeats:1}") int repeats) {
      return () -> greeting.repeat(repeats);
    }

    @Bean
    @ConditionalOnProperty("feature")
    String feature() {
      return "on";
    }
  }

  public interface Greeter {
    String greeting();
  }

  @ConfigurationProperties("shop")
  public static class Shop implements Validator {
    final List<Integer> seen = new CopyOnWriteArrayList<>();
    private volatile int limit = 1;
    private volatile List<String> hosts = List.of();

    public int getLimit() {
      return limit;
    }

    public void setLimit(int limit) {
      seen.add(limit);
      this.limit = limit;
    }

    public List<String> getHosts() {
      return hosts;
    }

    public void setHosts(List<String> hosts) {
      this.hosts = hosts;
    }

    @PostConstruct
    void check() {
      if (limit == 13) {
        throw new IllegalStateException("unlucky");
      }
    }

    @Override
    public boolean supports(Class<?> type) {
      return type == Shop.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
      if (((Shop) target).limit < 0) {
        errors.rejectValue("limit", "negative");
      }
    }
  }

  @Test
  void startsNoMemberBesideEndpoints(@TempDir Path data) {
    assertThatThrownBy(() ->
            start(
                "optional:cornerstone:a/",
                "cornerstone.embedded.enabled=true",
                "cornerstone.embedded.voters=1",
                "cornerstone.embedded.data-dir=" + data))
        .hasMessageContaining("cornerstone.endpoints");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void importsNothingWithANameBelowASetting() {
    assertThatThrownBy(() -> start("cornerstone:missing", "cornerstone.ssl.bundle.name=etcd"))
        .hasMessageContaining("cornerstone.ssl.bundle takes a single value");
  }

  @Test
  void startsNoMemberWithAMisspelledName(@TempDir Path data) {
    assertThatThrownBy(() ->
            start(
                "optional:cornerstone:a/",
                "cornerstone.embedded.enabled=true",
                "cornerstone.embedded.data-dir=" + data,
                "cornerstone.embedded.jion=a:1"))
        .hasMessageContaining("cornerstone.embedded.jion is unknown");
    assertThat(data).isEmptyDirectory();
  }
}
