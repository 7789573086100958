package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import jakarta.annotation.PostConstruct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Which beans a change reaches, and what the log says if it reaches none. */
@ExtendWith(OutputCaptureExtension.class)
class ChangesIT {
  private static final String IMPORT = "spring.config.import=optional:cornerstone:config/\n";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final Path folder;

  ChangesIT(@TempDir Path folder) {
    this.folder = folder;
  }

  public static class Limits {
    final AtomicInteger bindings = new AtomicInteger();
    private volatile int max;
    private volatile List<String> hosts = List.of();

    public List<String> getHosts() {
      return hosts;
    }

    public void setHosts(List<String> hosts) {
      this.hosts = hosts;
    }

    public int getMax() {
      return max;
    }

    public void setMax(int max) {
      this.max = max;
    }

    @PostConstruct
    void check() {
      bindings.incrementAndGet();
      if (max == 13) {
        throw new IllegalStateException("unlucky");
      }
    }
  }

  @ImportAutoConfiguration({
    CornerstoneAutoConfiguration.class,
    CornerstoneConfigAutoConfiguration.class,
    RefreshAutoConfiguration.class,
    ConfigurationPropertiesRebinderAutoConfiguration.class
  })
  static class Application {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @Bean
    @ConfigurationProperties("web-shop")
    Limits shop() {
      return new Limits();
    }

    @Bean
    @ConfigurationProperties("web")
    Limits web() {
      Limits limits = new Limits();
      limits.setMax(99);
      return limits;
    }

    @EventListener
    void onChange(EnvironmentChangeEvent event) {
      ApplicationContext source = (ApplicationContext) event.getSource();
      heard.add(event.getKeys() + " " + source.getBean("shop", Limits.class).getMax());
    }
  }

  private ConfigurableApplicationContext start(String base, String ofProfile, String... more)
      throws IOException {
    Files.writeString(folder.resolve("application.properties"), base);
    Files.writeString(folder.resolve("application-prod.properties"), ofProfile);
    return cluster.closing(
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .logStartupInfo(false)
            .registerShutdownHook(false)
            .profiles("prod")
            .properties(
                "spring.main.banner-mode=off",
                "spring.cloud.inetutils.ignored-interfaces=.*",
                "spring.config.additional-location=" + folder.toUri())
            .properties(cluster.properties().toArray(String[]::new))
            .run(more));
  }

  private void change(ApplicationContext context, String key, String value) {
    long revision = cluster.client().kv().put(key, value).join().revision();
    Imports imports = context.getBean(Imports.class);
    eventually(() ->
        imports.loaded().orElseThrow().keys().values().stream()
            .anyMatch(kv -> kv.modRevision() == revision));
  }

  private static List<String> warnings(CapturedOutput log) {
    return log.getAll().lines().filter(line -> line.contains("have no effect")).toList();
  }

  @Test
  void rebindsOnlyTheAffectedBeanBeforeListenersHearOfIt() throws IOException {
    ConfigurableApplicationContext context = start(IMPORT, "");
    Limits web = context.getBean("web", Limits.class);

    change(context, "config/webShop/max", "7");

    assertThat(context.getBean(Application.class).heard).containsExactly("[webShop.max] 7");
    assertThat(web.getMax()).isEqualTo(99);
    assertThat(web.bindings).hasValue(1);

    context.getBean(ContextRefresher.class).refresh();
    assertThat(web.bindings).as("after a refresh of Spring Cloud").hasValue(2);
  }

  @Test
  void rebindsThroughPlaceholdersAndAfterADeletion() throws IOException {
    ConfigurableApplicationContext context =
        start(IMPORT + "web.max=${upper-bound:1}${random.int(1)}", "");
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "more-systemEnvironment", Map.of("WEB_SHOP_MAX", "${upper-bound:1}")));

    change(context, "config/upperBound", "7");

    assertThat(context.getBean("shop", Limits.class).getMax()).isEqualTo(7);
    assertThat(context.getBean("web", Limits.class).getMax()).isEqualTo(70);
    cluster.client().kv().delete("config/upperBound").join();
    eventually(() -> context.getBean("web", Limits.class).getMax() == 10);
  }

  @Test
  void rebindsAListThatAnImportOnlyShortens() throws IOException {
    ConfigurableApplicationContext context = start(IMPORT + "web.hosts[0]=a\nweb.hosts[1]=b", "");
    Limits web = context.getBean("web", Limits.class);

    change(context, "config/web/hosts[0]", "a");

    assertThat(web.getHosts()).containsExactly("a");
    cluster.client().kv().delete("config/web/hosts[0]").join();
    eventually(() -> List.of("a", "b").equals(web.getHosts()));
  }

  /** Spring Cloud's health indicator reports these errors. */
  @Test
  void aChangeThatWasTakenBackLeavesNoError(CapturedOutput log) throws IOException {
    ConfigurableApplicationContext context = start(IMPORT, "");

    cluster.put("config/web-shop/max", "13");

    eventually(() -> log.getAll().contains("[config/web-shop/max] is refused"));
    assertThat(context.getBean(ConfigurationPropertiesRebinder.class).getErrors()).isEmpty();
  }

  @Test
  void warnsOfEachShadowedValueOnceAndNamesTheWinner(CapturedOutput log) throws IOException {
    cluster.put("config,prod/webShop/max", "7");
    cluster.put("config/same", "1");
    cluster.put("config/layered", "base");
    cluster.put("config,prod/layered", "prod");
    ConfigurableApplicationContext context =
        start(IMPORT + "layered=local", "web-shop.max=3\nsame=1", "--hosts=a,b");
    assertThat(warnings(log)).hasSize(1);

    change(context, "config/same", "secret");
    change(context, "config/hosts[0]", "c");
    change(context, "config,prod/webShop/max", "8");

    assertThat(context.getBean("shop", Limits.class).getMax()).isEqualTo(3);
    assertThat(warnings(log))
        .satisfiesExactly(
            line -> assertThat(line).contains("[webShop.max]", "application-prod.properties"),
            line -> assertThat(line).contains("[same]").doesNotContain("secret"),
            line -> assertThat(line).contains("[hosts[0]]", "commandLineArgs"),
            line -> assertThat(line).contains("[webShop.max]"));
  }

  @Test
  void theClusterWinsIfTheProfileOrAnArgumentImportsIt(CapturedOutput log) throws IOException {
    cluster.put("config/a", "cluster");

    assertThat(start("", IMPORT + "a=local").getEnvironment().getProperty("a"))
        .isEqualTo("cluster");
    assertThat(start(IMPORT, "a=local", "--" + IMPORT.strip()).getEnvironment().getProperty("a"))
        .isEqualTo("cluster");
    assertThat(warnings(log)).isEmpty();
  }
}
