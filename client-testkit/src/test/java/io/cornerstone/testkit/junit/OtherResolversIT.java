package io.cornerstone.testkit.junit;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.lang.annotation.Retention;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.converter.ArgumentConverter;
import org.junit.jupiter.params.converter.ConvertWith;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;

/** Parameters of our types that another extension resolves, as those of Mockito and Spring do. */
class OtherResolversIT {
  private static final Client FAKE =
      (Client)
          Proxy.newProxyInstance(
              Client.class.getClassLoader(),
              new Class<?>[] {Client.class},
              (proxy, method, arguments) -> "fake");

  @Retention(RUNTIME)
  @interface Fake {}

  @Retention(RUNTIME)
  @Fake
  @interface Composed {}

  @Retention(RUNTIME)
  @Fake
  @ExtendWith(Fakes.class)
  @interface SelfRegistering {}

  /** No extension knows it. */
  @Retention(RUNTIME)
  @interface Remark {}

  /** Resolves annotated parameters, and all of an annotated constructor. */
  static class Fakes implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.isAnnotated(Fake.class)
          || AnnotationSupport.isAnnotated(parameter.getDeclaringExecutable(), Fake.class);
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Client.class ? FAKE : null;
    }
  }

  static class ToFake implements ArgumentConverter {
    @Override
    public Object convert(@Nullable Object source, ParameterContext context) {
      return FAKE;
    }
  }

  private static void assertReal(Client client) {
    assertThat(client.kv().get("a").join().count()).isZero();
  }

  @WithCluster
  @ExtendWith(Fakes.class)
  static class DeclaredCase {
    @Fake
    DeclaredCase(Client ofConstructor) {
      assertThat(ofConstructor).isSameAs(FAKE);
    }

    @BeforeEach
    void prepare(@Fake Client fake) {
      assertThat(fake).isSameAs(FAKE);
    }

    @Test
    void annotated(@Fake Client fake, @Composed Client composed, Client real) {
      assertThat(fake).isSameAs(FAKE).isSameAs(composed);
      assertReal(real);
    }

    @Test
    void harmless(@Remark Client remarked, @Nullable Client nullable) {
      assertThat(nullable).isSameAs(remarked);
      assertReal(remarked);
    }

    @Test
    void aFakeClusterAsksForNoRealOne(@Fake TestCluster fake, TestNamespace keys) {
      assertThat(fake).isNull();
      assertReal(keys.newClient());
    }

    @Test
    void aFakeHistoryRecordsNothing(@Fake ClientHistory fake, Client first, Client second) {
      assertThat(fake).isNull();
      assertThat(first).isSameAs(second);
      assertThat(first.getClass().getSimpleName()).isNotEqualTo("RecordedClient");
    }

    @Nested
    class Inner {
      @Test
      void inheritsTheExtension(@Fake Client fake) {
        assertThat(fake).isSameAs(FAKE);
      }
    }
  }

  @WithCluster
  static class LocalCase {
    @Test
    @ExtendWith(Fakes.class)
    void atTheMethod(@Fake Client fake, @Fake TestCluster cluster, TestNamespace keys) {
      assertThat(fake).isSameAs(FAKE);
    }

    @Test
    void atTheParameter(@SelfRegistering Client fake) {
      assertThat(fake).isSameAs(FAKE);
    }

    @ParameterizedTest
    @ValueSource(strings = "fake")
    void converted(@ConvertWith(ToFake.class) Client fake, @Remark Client real) {
      assertThat(fake).isSameAs(FAKE);
      assertReal(real);
    }
  }

  @WithCluster
  static class StaticFieldCase {
    @RegisterExtension static final Fakes FAKES = new Fakes();

    @Test
    void registered(@Fake Client fake) {
      assertThat(fake).isSameAs(FAKE);
    }
  }

  @WithCluster
  static class InstanceFieldCase {
    @RegisterExtension final Fakes fakes = new Fakes();

    @Test
    void registered(@Fake Client fake, @Fake TestCluster cluster, TestNamespace keys) {
      assertThat(fake).isSameAs(FAKE);
    }
  }

  /** Answers only after its callbacks have run, which they have not on a second instance. */
  static class Stateful extends Fakes implements BeforeEachCallback {
    private boolean isPrepared;

    @Override
    public void beforeEach(ExtensionContext context) {
      isPrepared = true;
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      if (!isPrepared) {
        throw new IllegalStateException("not prepared");
      }
      return super.supportsParameter(parameter, context);
    }
  }

  @WithCluster
  @ExtendWith(Stateful.class)
  static class StatefulCase {
    @Test
    void annotated(@Fake Client fake, @Nullable Client real) {
      assertThat(fake).isSameAs(FAKE);
      assertThat(real).isNotSameAs(FAKE);
    }
  }

  /** An application's own extension around ours, which cannot be subclassed. */
  static class Wrapper implements ParameterResolver {
    private final ClusterExtension cluster = ClusterExtension.of(TestClusterConfig.DEFAULT);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return cluster.supportsParameter(parameter, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return cluster.resolveParameter(parameter, context);
    }
  }

  @ExtendWith({Wrapper.class, Fakes.class})
  static class WrappedCase {
    @Test
    void annotated(@Remark Client real, @Fake Client fake) {
      assertReal(real);
      assertThat(fake).isSameAs(FAKE);
    }
  }

  @Test
  void anExtensionThatDelegatesToOursIsNoOtherOne() {
    Cases.assertPass(WrappedCase.class, 1);
  }

  @Test
  void anExtensionOfTheClassKeepsItsParameters() {
    Cases.assertPass(DeclaredCase.class, 5);
  }

  @Test
  void anExtensionOfAMethodOrParameterKeepsItsParameters() {
    Cases.assertPass(LocalCase.class, 3);
  }

  @Test
  void anExtensionInAFieldKeepsItsParameters() {
    Cases.assertPass(StaticFieldCase.class, 1);
    Cases.assertPass(InstanceFieldCase.class, 1);
  }

  @Test
  void anExtensionThatCannotAnswerKeepsAnnotatedParameters() {
    Cases.assertPass(StatefulCase.class, 1);
  }
}
