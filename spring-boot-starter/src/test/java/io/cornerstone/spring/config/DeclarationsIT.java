package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.config.scanned.ScannedFees;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Lookup;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.stereotype.Component;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.RequestScope;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A change is checked and applied, however its properties bean is declared. */
@ExtendWith(OutputCaptureExtension.class)
public class DeclarationsIT {
  private static final int UNLUCKY = 13;

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  /** Refuses a negative fee. */
  public interface Fees extends Validator {
    int getFee();

    @Override
    default boolean supports(Class<?> type) {
      return Fees.class.isAssignableFrom(type);
    }

    @Override
    default void validate(Object target, Errors errors) {
      if (((Fees) target).getFee() < 0) {
        errors.reject("negative");
      }
    }
  }

  public static class Settable implements Fees {
    private volatile int fee;

    @Override
    public int getFee() {
      return fee;
    }

    public void setFee(int fee) {
      this.fee = fee;
    }
  }

  @ConfigurationProperties("pay")
  static class Plain extends Settable {}

  @EnableConfigurationProperties(Plain.class)
  static class Enabled {}

  @ConfigurationProperties("pay")
  @RefreshScope
  static class Scoped extends Settable {}

  @EnableConfigurationProperties(Scoped.class)
  static class EnabledWithScope {}

  @ConfigurationPropertiesScan(basePackageClasses = ScannedFees.class)
  static class ScannedWithScope {}

  @Component
  @ConfigurationProperties("pay")
  static class AsComponent extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  @RefreshScope
  static class ComponentWithScope extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  @RefreshScope(proxyMode = ScopedProxyMode.INTERFACES)
  static class ScopeByInterface extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  @RefreshScope(proxyMode = ScopedProxyMode.NO)
  static class ScopeWithoutProxy extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Prototype extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  @Lazy
  static class LazyComponent extends Settable {}

  @Component
  @ConfigurationProperties("pay")
  static class WithLookup extends Settable {
    @Lookup
    Environment environment() {
      throw new AssertionError("Spring overrides this method");
    }
  }

  @Configuration
  @ConfigurationProperties("pay")
  static class AsConfiguration extends Settable {
    @Bean
    String currency() {
      return "EUR";
    }
  }

  @Configuration
  @ConfigurationProperties("pay")
  @RefreshScope
  static class ConfigurationWithScope extends AsConfiguration {}

  @Configuration(proxyBeanMethods = false)
  @ConfigurationProperties("pay")
  static class LiteConfiguration extends AsConfiguration {}

  static class Method {
    @Bean
    @ConfigurationProperties("pay")
    Settable fees() {
      return new Settable();
    }
  }

  static class MethodWithScope {
    /** Boot's annotation processor refuses two methods with the same prefix and type. */
    public static class Other extends Settable {}

    @Bean
    @ConfigurationProperties("pay")
    @RefreshScope
    Other fees() {
      return new Other();
    }
  }

  static class MethodOfAnnotatedClassWithScope {
    @Bean
    @RefreshScope
    Plain fees() {
      return new Plain();
    }
  }

  /** Has a proxy like that of {@code Validated} or {@code Transactional}. */
  @EnableConfigurationProperties(Plain.class)
  static class AdvisedClass {
    @Bean
    static BeanNameAutoProxyCreator proxies() {
      return advise(true);
    }
  }

  @EnableConfigurationProperties(Plain.class)
  static class AdvisedInterface {
    @Bean
    static BeanNameAutoProxyCreator proxies() {
      return advise(false);
    }
  }

  @ConfigurationProperties("pay")
  @RefreshScope
  static class Immutable implements Fees {
    private final int fee;

    Immutable(int fee) {
      this.fee = fee;
    }

    @Override
    public int getFee() {
      return fee;
    }
  }

  @EnableConfigurationProperties(Immutable.class)
  static class ConstructorWithScope {}

  @ConfigurationProperties("pay")
  record Fixed(int fee) {}

  @EnableConfigurationProperties(Fixed.class)
  static class AsRecord {}

  @Component
  @ConfigurationProperties("pay")
  @RefreshScope
  static class InjectedWithScope extends Settable {
    @Autowired
    InjectedWithScope(Environment environment) {
      assertThat(environment).isNotNull();
    }
  }

  static class MethodOfInterfaceWithScope {
    @Bean
    @ConfigurationProperties("pay")
    @RefreshScope
    Fees fees() {
      return new Settable();
    }
  }

  @Component
  @ConfigurationProperties("pay")
  @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class PerRequest extends Settable {
    @Bean
    static BeanFactoryPostProcessor requests() {
      return beans -> beans.registerScope("request", new RequestScope());
    }
  }

  @Component
  @ConfigurationProperties("pay")
  static class WithOptional extends Settable {
    public Optional<List<String>> getCards() {
      return Optional.empty();
    }

    public void setCards(Optional<List<String>> cards) {}
  }

  @ImportAutoConfiguration({
    CornerstoneAutoConfiguration.class,
    CornerstoneConfigAutoConfiguration.class,
    RefreshAutoConfiguration.class,
    ConfigurationPropertiesRebinderAutoConfiguration.class
  })
  static class Application {
    final List<Set<String>> heard = new CopyOnWriteArrayList<>();

    @Bean
    static MethodInterceptor advice() {
      return call -> call.proceed();
    }

    @EventListener
    void onChange(EnvironmentChangeEvent event) {
      heard.add(event.getKeys());
      Environment environment = ((ApplicationContext) event.getSource()).getEnvironment();
      if (String.valueOf(UNLUCKY).equals(environment.getProperty("pay.fee"))) {
        throw new IllegalStateException("unlucky");
      }
    }
  }

  private static BeanNameAutoProxyCreator advise(boolean isByClass) {
    BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
    proxies.setBeanNames("pay-*");
    proxies.setInterceptorNames("advice");
    proxies.setProxyTargetClass(isByClass);
    return proxies;
  }

  private ApplicationContext start(Class<?> declaration) {
    cluster.put("config/pay.fee", "1");
    return cluster.closing(
        new SpringApplicationBuilder(Application.class, declaration)
            .web(WebApplicationType.NONE)
            .logStartupInfo(false)
            .registerShutdownHook(false)
            .properties(
                "spring.main.banner-mode=off",
                "spring.cloud.inetutils.ignored-interfaces=.*",
                "spring.config.import=cornerstone:config/")
            .properties(cluster.properties().toArray(String[]::new))
            .run());
  }

  /** Returns when the refresher has dealt with the fee, and has applied a later change. */
  private void changeFee(ApplicationContext context, CapturedOutput log, String fee) {
    cluster.put("config/pay.fee", fee);
    long later = cluster.client().kv().put("config/other", fee).join().revision();
    Imports imports = context.getBean(Imports.class);
    eventually(() -> {
      assertThat(log.getAll()).doesNotContain("was not applied");
      return imports.loaded().orElseThrow().keys().values().stream()
          .anyMatch(kv -> kv.modRevision() == later);
    });
    assertThat(context.getEnvironment().getProperty("other")).isEqualTo(fee);
  }

  private static int fee(ApplicationContext context) {
    return context.getBean(Fees.class).getFee();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Enabled.class,
        EnabledWithScope.class,
        ScannedWithScope.class,
        AsComponent.class,
        ComponentWithScope.class,
        ScopeByInterface.class,
        ScopeWithoutProxy.class,
        Prototype.class,
        LazyComponent.class,
        WithLookup.class,
        AsConfiguration.class,
        ConfigurationWithScope.class,
        LiteConfiguration.class,
        Method.class,
        MethodWithScope.class,
        MethodOfAnnotatedClassWithScope.class,
        AdvisedClass.class,
        AdvisedInterface.class,
        ConstructorWithScope.class
      })
  void appliesGoodValuesAndHidesBadOnes(Class<?> declaration, CapturedOutput log) {
    ApplicationContext context = start(declaration);
    assertThat(fee(context)).isEqualTo(1);

    changeFee(context, log, "many");
    changeFee(context, log, "-1");
    assertThat(context.getBean(Application.class).heard).containsOnly(Set.of("other"));
    assertThat(fee(context)).isEqualTo(1);

    changeFee(context, log, "2");
    assertThat(fee(context)).isEqualTo(2);

    changeFee(context, log, String.valueOf(UNLUCKY));
    assertThat(fee(context)).isEqualTo(2);
  }

  /** These declarations allow no scratch instance, so only the rebinding finds a bad value. */
  @ParameterizedTest
  @ValueSource(classes = {InjectedWithScope.class, MethodOfInterfaceWithScope.class})
  void appliesGoodValuesAndTakesBackBadOnes(Class<?> declaration, CapturedOutput log) {
    ApplicationContext context = start(declaration);

    changeFee(context, log, "-1");
    assertThat(fee(context)).isEqualTo(1);

    changeFee(context, log, "2");
    assertThat(fee(context)).isEqualTo(2);
  }

  @Test
  void aBeanOfARequestHoldsUpNoChange(CapturedOutput log) {
    ApplicationContext context = start(PerRequest.class);
    assertThat(feeInARequest(context)).isEqualTo(1);

    changeFee(context, log, "-1");
    assertThat(feeInARequest(context)).isEqualTo(1);

    changeFee(context, log, "2");
    assertThat(feeInARequest(context)).isEqualTo(2);
    assertThat(context.getBean(ConfigurationPropertiesRebinder.class).getErrors()).isEmpty();
  }

  private static int feeInARequest(ApplicationContext context) {
    RequestContextHolder.setRequestAttributes(
        new ServletRequestAttributes(new MockHttpServletRequest()));
    try {
      return fee(context);
    } finally {
      RequestContextHolder.resetRequestAttributes();
    }
  }

  @Test
  void aKeyBelowAnEmptyOptionalHoldsUpNoChange(CapturedOutput log) {
    ApplicationContext context = start(WithOptional.class);

    cluster.put("config/pay.cards[0]", "visa");
    changeFee(context, log, "2");
    assertThat(fee(context)).isEqualTo(2);
  }

  @Test
  void aChangeWhoseCheckThrowsIsRefusedAlone(CapturedOutput log) {
    ApplicationContext context = start(Enabled.class);

    cluster.put("config/random.int(many)", "1"); // Boot's source of random values throws for it.
    changeFee(context, log, "2");
    assertThat(fee(context)).isEqualTo(2);
    eventually(() -> log.getAll().contains("the change of [config/random.int(many)] is refused"));
  }

  @Test
  void aRecordKeepsItsValuesAndHoldsUpNoChange(CapturedOutput log) {
    ApplicationContext context = start(AsRecord.class);

    changeFee(context, log, "many");
    assertThat(context.getEnvironment().getProperty("pay.fee")).isEqualTo("1");

    changeFee(context, log, "2");
    assertThat(context.getEnvironment().getProperty("pay.fee")).isEqualTo("2");
    assertThat(context.getBean(Fixed.class).fee()).isEqualTo(1);
  }
}
