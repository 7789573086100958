package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Names in annotations that would not be the ones that were meant. */
@WithCluster
class WrongNamesIT {
  private final ApplicationContextRunner runner =
      Contexts.withoutCluster()
          .withPropertyValues(
              "cornerstone.close-timeout=200ms", "cornerstone.call-timeout=200ms", "shop.queue=a");

  static class Locked {
    @UnderLock("${name}")
    public String book(Object id) {
      return nameOfLock();
    }
  }

  static class LockedTogether {
    @UnderLock(names = {"${name}", "z"})
    public String book(Object id) {
      return nameOfLock();
    }
  }

  private static String nameOfLock() {
    return CurrentHold.get().key().utf8().replaceFirst("/[^/]*$", "");
  }

  static class Leader {
    @LeaderOnly("stock/#shop")
    public void count(String shop) {}
  }

  static class Listener {
    @QueueListener("{shop.queue}")
    public void ship(String order) {}
  }

  static class Timers {
    @TimerListener("timers/#key")
    public void remind(String key) {}
  }

  static class Job {
    @ScheduledJob(value = "$shop.queue", every = "1h")
    public void settle() {}
  }

  static class Partitions {
    @Partitioned(value = "tenants/{partition}", count = "2")
    public void serve(int partition) {}
  }

  private String refusalOf(Class<?> bean, String name) {
    StringBuilder analysis = new StringBuilder();
    runner
        .withPropertyValues("name=" + name)
        .withBean(bean)
        .run(context -> analysis.append(Contexts.analysisOf(context)));
    return analysis.toString();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "accounts/{id}, accounts/#{#id}, accounts/#{'{id}'}",
        "accounts/#id, accounts/#{#id}, accounts/#{'#id'}",
        "accounts/{{id}}, accounts/#{#id}, accounts/#{'{{id}}'}"
      })
  void aLockInAnotherSyntaxFailsTheStartAndItsLiteralFormKeepsTheName(
      String name, String meant, String literal, TestNamespace keys) {
    for (Class<?> bean : List.of(Locked.class, LockedTogether.class)) {
      assertThat(refusalOf(bean, name)).contains(".book", '"' + meant + '"', '"' + literal + '"');
    }
    Contexts.on(keys)
        .withPropertyValues("name=" + literal)
        .withBean(Locked.class)
        .run(context -> assertThat(context.getBean(Locked.class).book("7")).isEqualTo(name));
  }

  @Test
  void aFixedNameInAnotherSyntaxFailsTheStart() {
    String noExpression = "only @UnderLock takes expressions";
    assertThat(refusalOf(Leader.class, "")).contains(noExpression, "stock/#{'#shop'}");
    assertThat(refusalOf(Timers.class, "")).contains(noExpression, "timers/#{'#key'}");
    assertThat(refusalOf(Partitions.class, "")).contains(noExpression, "#{'{partition}'}");
    assertThat(refusalOf(Listener.class, "")).contains("\"${shop.queue}\"", "#{'{shop.queue}'}");
    assertThat(refusalOf(Job.class, "")).contains("\"${shop.queue}\"", "#{'$shop.queue'}");
  }

  static class Literals {
    private final CompletableFuture<String> received = new CompletableFuture<>();

    @QueueListener("orders/#{'{order}''s'}")
    public void ship(String order) {
      received.complete(order);
    }

    @QueueListener("chat/#general")
    public void post(String message) {}
  }

  @Test
  void aFixedNameCanBeLiteral(TestNamespace keys) {
    Contexts.on(keys)
        .withBean(Literals.class)
        .run(context -> {
          context.getBean(Coordinator.class).queue("orders/{order}'s", Codec.UTF8).put("7");
          assertThat(context.getBean(Literals.class).received.get(30, TimeUnit.SECONDS))
              .isEqualTo("7");
        });
  }

  @Retention(RetentionPolicy.RUNTIME)
  @UnderLock("tenants/#{#tenant ?: 'all'}")
  @interface TenantLock {}

  @Retention(RetentionPolicy.RUNTIME)
  @UnderLock("accounts/#{#account}")
  @interface AccountLock {}

  static class Composed {
    @AccountLock
    public void book(String id) {}
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "accounts/#{#acount}, #acount",
        "a/#{#id.concat(#acount)}, #acount",
        "accounts/#{#acount ?: 'all'}, #acount",
        "accounts/#{#p1}, #p1"
      })
  void anUnknownVariableFailsTheStart(String name, String variable) {
    for (Class<?> bean : List.of(Locked.class, LockedTogether.class)) {
      assertThat(refusalOf(bean, name))
          .contains(variable + " is unknown", "its arguments are [id]", "#{'" + variable + "'}");
    }
  }

  @Test
  void anUnknownVariableOfAComposedAnnotationFailsTheStart() {
    assertThat(refusalOf(Composed.class, "")).contains("#account is unknown");
  }

  static class Correct {
    @UnderLock("#{#id}/#{#p0}/#{#a1[0]}/#{#root.toString()}/#{@region}/#{'#quoted'}")
    public void all(String id, String... more) {}

    @UnderLock(names = "#{#ids.![#this.trim()]}")
    public void projected(List<String> ids) {}

    @UnderLock(names = {"a/#{#short = #id.trim()}", "b/#{#short}"})
    public void assigned(String id) {}

    @UnderLock("order#123")
    public void literal(String id) {}

    @TenantLock
    public void withDefault() {}
  }

  @Test
  void knownVariablesAndPlainTextStart() {
    runner.withBean(Correct.class).run(context -> assertThat(context).hasNotFailed());
  }

  /** Spring converts a class to text if it has a constructor from text. */
  public static class Account {
    private final String number;

    public Account(String number) {
      this.number = number;
    }

    public String number() {
      return number;
    }
  }

  public record Owner(Object account) {}

  /** Its text has no identity in it, although it has no {@code toString}. */
  public static final class Hashed extends Account {
    public Hashed(String number) {
      super(number);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Hashed hashed && hashed.number().equals(number());
    }

    @Override
    public int hashCode() {
      return number().hashCode();
    }
  }

  static Stream<Arguments> identities() {
    Account account = new Account("17");
    return Stream.of(
        Arguments.of("accounts/#{#id}", account),
        Arguments.of("accounts/#{#id}", List.of(account)),
        Arguments.of("accounts/#{#id}", new Account[] {account}),
        Arguments.of("accounts/#{#id.account()}", new Owner(account)),
        Arguments.of("#{'account' + #id + 'x'}", account),
        Arguments.of("#{'accounts.' + #id.account()}", new Owner(account)),
        Arguments.of("accounts/#{#id.toString()}", new Owner(account)),
        Arguments.of("accounts/#{#id.toString()}", new Owner(new byte[1])),
        Arguments.of("accounts/#{#id.toString()}", new Owner(new String[1])),
        Arguments.of("accounts/#{#id.toString()}", Optional.of(account)),
        Arguments.of("accounts/#{#id.toString()}", Map.of("from", account)));
  }

  @ParameterizedTest
  @MethodSource("identities")
  void aNameFromAnIdentityFailsTheCall(String name, Object argument, TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("name=" + name)
        .withBean(Locked.class)
        .withBean(LockedTogether.class)
        .run(context -> {
          assertThatIllegalArgumentException()
              .isThrownBy(() -> context.getBean(Locked.class).book(argument))
              .withMessageContainingAll("the identity of", "toString");
          assertThatIllegalArgumentException()
              .isThrownBy(() -> context.getBean(LockedTogether.class).book(argument))
              .withMessageContaining("the identity of");
        });
  }

  @Test
  void valuesThatOnlyResembleAnIdentityKeepTheirNames(TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("name=accounts/#{#id}")
        .withBean(Locked.class)
        .run(context -> {
          for (Object value :
              List.of(
                  "anna.Berg@facade.de",
                  new StringBuilder("shop.Release@c4f1a58b"),
                  "java.lang.Object@1b6d3586",
                  new Hashed("1234567"))) {
            assertThat(context.getBean(Locked.class).book(value)).isEqualTo("accounts/" + value);
          }
        });
  }
}
