package io.cornerstone.testkit.junit;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.cornerstone.testkit.tap.Warnings;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Provides tests with the same parameters as {@link WithCluster}, with settings that an annotation
 * cannot have.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ClusterExtension CLUSTER =
 *     ClusterExtension.of(
 *             TestClusterConfig.DEFAULT
 *                 .withMembers(3)
 *                 .withClient(client -> client.withCallTimeout(Duration.ofSeconds(20))))
 *         .withIsolation(Isolation.CLUSTER);
 * }</pre>
 *
 * <p>With {@link Isolation#CLUSTER}, an extension in a static field provides one cluster per class,
 * and one in an instance field one per test. Immutable: the {@code with} methods return a changed
 * copy.
 */
public final class ClusterExtension
    implements ExecutionCondition,
        TestInstancePreConstructCallback,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        InvocationInterceptor,
        ParameterResolver,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  private static final Namespace NAMESPACE = Namespace.create(ClusterExtension.class);
  private static final Set<Class<?>> PROVIDED =
      Set.of(
          Client.class, ClientHistory.class, TestCluster.class, Faults.class, TestNamespace.class);
  private static final ConditionEvaluationResult ENABLED =
      ConditionEvaluationResult.enabled("the backend can run the test");

  /** Null if the test has a {@link WithCluster}. */
  private final @Nullable ClusterSetup registered;

  /** Creates the extension of {@link WithCluster}. In a field, use {@link #of}. */
  public ClusterExtension() {
    this.registered = null;
  }

  private ClusterExtension(ClusterSetup registered) {
    this.registered = registered;
  }

  /** Returns an extension that gives each test keys of its own, on a shared cluster. */
  public static ClusterExtension of(TestClusterConfig config) {
    return new ClusterExtension(
        new ClusterSetup(Isolation.NAMESPACE, requireNonNull(config, "config"), Set.of()));
  }

  /** Sets whether tests share a cluster, or have one of their own. */
  public ClusterExtension withIsolation(Isolation isolation) {
    ClusterSetup setup = registered();
    return new ClusterExtension(
        new ClusterSetup(requireNonNull(isolation, "isolation"), setup.config(), setup.needs()));
  }

  /** Sets what the tests do with the members. They are skipped where that is not supported. */
  public ClusterExtension withNeeds(Capability... needs) {
    ClusterSetup setup = registered();
    return new ClusterExtension(
        new ClusterSetup(setup.isolation(), setup.config(), Set.copyOf(List.of(needs))));
  }

  private ClusterSetup registered() {
    return requireNonNull(registered, "the extension of an annotation has no settings");
  }

  /** A resource belongs to the class or test of a scope, and is closed with it. */
  private record Scope(ExtensionContext context, ClusterSetup setup) {
    /**
     * A store also contains the entries of its parents; the id separates what belongs to a method
     * from what belongs to its class.
     */
    Object key(Class<?> type) {
      return List.of(context.getUniqueId(), type);
    }
  }

  /** Returns the innermost class or method that has the annotation or registers the extension. */
  private Scope scope(ExtensionContext context) {
    if (registered != null) {
      Scope ofClass = context.getStore(NAMESPACE).get(this, Scope.class);
      return ofClass == null ? new Scope(context, settled(context, registered)) : ofClass;
    }
    for (ExtensionContext current = context; ; ) {
      Optional<ClusterSetup> setup = annotated(current);
      if (setup.isPresent() && !isClassInvocation(current)) {
        return new Scope(current, setup.get());
      }
      current =
          current
              .getParent()
              .orElseThrow(() ->
                  new ParameterResolutionException(
                      "the test has no @WithCluster, and no ClusterExtension.of in a field"));
    }
  }

  /**
   * Whether this is one invocation of a parameterized class, whose context repeats the class of its
   * parent. JUnit's callbacks for such invocations require 5.13.
   */
  private static boolean isClassInvocation(ExtensionContext context) {
    return context.getElement().filter(Class.class::isInstance).isPresent()
        && context.getElement().equals(context.getParent().flatMap(ExtensionContext::getElement));
  }

  private static Optional<ClusterSetup> annotated(ExtensionContext context) {
    return context
        .getElement()
        .flatMap(element ->
            AnnotationSupport.findAnnotation(element, WithCluster.class)
                .map(annotation -> ClusterSetup.of(annotation).forTests(element, context)));
  }

  /** The tests of a registered extension are those of the class. */
  private static ClusterSetup settled(ExtensionContext context, ClusterSetup registered) {
    return context
        .getTestClass()
        .map(tests -> registered.forTests(tests, context))
        .orElse(registered);
  }

  /** Skips a class or test that the backend cannot run. */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return (registered == null ? annotated(context) : Optional.of(settled(context, registered)))
        .flatMap(ClusterSetup::obstacle)
        .map(ConditionEvaluationResult::disabled)
        .orElse(ENABLED);
  }

  /**
   * Starts a cluster with a fixed port before the only instance of a {@link Lifecycle#PER_CLASS}
   * test, which JUnit creates before it calls {@link #beforeAll}. If the cluster cannot start yet,
   * that method starts it, after the callbacks of earlier extensions.
   */
  @Override
  public void preConstructTestInstance(
      TestInstanceFactoryContext factory, ExtensionContext context) {
    // With an instance per test, the extension may be that of a method, and the class has no scope.
    boolean hasOneInstance = context.getTestInstanceLifecycle().orElse(null) == Lifecycle.PER_CLASS;
    if (hasOneInstance && scope(context).setup().config().clientPort().isPresent()) {
      startEarly(context, scope(context));
    }
  }

  private void startEarly(ExtensionContext context, Scope scope) {
    if (started(context, scope, TestCluster.class) == null) {
      TestCluster cluster;
      try {
        cluster = TestCluster.start(scope.setup().config()); // The store would keep a failure.
      } catch (RuntimeException e) {
        Warnings.log("the cluster starts after the test's constructor, because of " + e, null);
        return;
      }
      var _ = opened(scope.context(), scope, TestCluster.class, () -> cluster);
    }
    beforeAll(context);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (registered != null && context.getStore(NAMESPACE).get(this) == null) {
      context.getStore(NAMESPACE).put(this, new Scope(context, settled(context, registered)));
    }
    restartMembers(context); // A nested class follows the tests of the outer one.
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    restartMembers(context);
  }

  /** Ends the faults of the test, and checks its history. */
  @Override
  public void afterEach(ExtensionContext context) {
    Scope scope = scope(context);
    TestCluster started = started(context, scope, TestCluster.class);
    if (started != null) {
      loginWarning(scope).testEnded(context.getRequiredTestMethod().getName());
    }
    Optional<ClientHistory> history = TestHistory.toCheck(context);
    if (started != null && history.isPresent()) {
      started.restartAll(); // Its watchers must receive the last changes.
    } else if (started != null && scope.context() != context) {
      started.faults().heal(); // If the cluster ended too, no member would need to run again.
    }
    try {
      history.ifPresent(ClientHistory::check);
    } catch (AssertionError e) {
      attachState(context, e);
      throw e;
    }
  }

  /**
   * Restarts the members that the last test has stopped, before the first {@code @AfterAll} method
   * of a class. The method runs even if they do not start, since it may not need them.
   */
  @Override
  public void interceptAfterAllMethod(
      Invocation<@Nullable Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    TestCluster started = started(context, scope(context), TestCluster.class);
    ExtensionContext.Store store = context.getStore(NAMESPACE);
    Object isRestarted = List.of(context.getUniqueId(), AfterAll.class);
    if (started != null && store.get(isRestarted) == null) {
      store.put(isRestarted, true);
      try {
        started.restartAll();
      } catch (RuntimeException e) {
        Warnings.log("the members could not be restarted for @AfterAll", e);
      }
    }
    invocation.proceed();
  }

  /**
   * Restarts the members that the previous test has stopped, and warns if it has left logins on.
   * Starts a cluster with a fixed port, which tests use without a parameter.
   */
  private void restartMembers(ExtensionContext context) {
    Scope scope = scope(context);
    TestCluster started = started(context, scope, TestCluster.class);
    if (started != null) {
      started.restartAll();
      loginWarning(scope).check(started);
    } else if (scope.setup().config().clientPort().isPresent()) {
      var _ = ofOwnCluster(TestCluster.class, context, scope);
    }
  }

  /** The replacement of the deprecated method requires JUnit 6. */
  @SuppressWarnings("deprecation")
  private static LoginWarning loginWarning(Scope scope) {
    return requireNonNull(
        scope
            .context()
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(
                scope.key(LoginWarning.class),
                _ -> new LoginWarning(scope.setup().config()),
                LoginWarning.class));
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return PROVIDED.contains(parameter.getParameter().getType())
        && !OtherResolvers.claim(parameter.getParameter(), context);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    if (type == ClientHistory.class) {
      return TestHistory.of(context);
    }
    boolean isOfConstructor = parameter.getDeclaringExecutable() instanceof Constructor;
    Object provided = provided(type, isOfConstructor, context);
    return provided instanceof Client client ? TestHistory.clientOf(context, client) : provided;
  }

  private Object provided(Class<?> type, boolean isOfConstructor, ExtensionContext context) {
    Scope scope = scope(context);
    if (scope.setup().isolation() == Isolation.CLUSTER) {
      if (isOfConstructor || isClassInvocation(context)) {
        restartMembers(context); // Both come before beforeEach.
      }
      return ofOwnCluster(type, context, scope);
    }
    if (isOfConstructor) {
      throw new ParameterResolutionException(
          "a constructor runs before its test has a namespace: declare the parameter at the test,"
              + " or at a @BeforeEach method");
    }
    return ofSharedCluster(type, context, scope);
  }

  private static Object ofOwnCluster(Class<?> type, ExtensionContext context, Scope scope) {
    if (type == TestNamespace.class) {
      throw new ParameterResolutionException(
          "a TestNamespace is part of a shared cluster, but this test has a cluster of its own:"
              + " declare a TestCluster, or use isolation = Isolation.NAMESPACE");
    }
    TestCluster cluster =
        opened(
            scope.context(),
            scope,
            TestCluster.class,
            () -> TestCluster.start(scope.setup().config()));
    if (type == Client.class) {
      return opened(context, scope, Client.class, cluster::newClient);
    }
    return type == Faults.class ? cluster.faults() : cluster;
  }

  private static Object ofSharedCluster(Class<?> type, ExtensionContext context, Scope scope) {
    if (OwnCluster.PARAMETERS.contains(type)) {
      throw new ParameterResolutionException(
          "a test can stop the members of a TestCluster, so it is never shared: use"
              + " @WithCluster(isolation = Isolation.CLUSTER), or declare a TestNamespace");
    }
    TestNamespace keys =
        opened(
            context, scope, TestNamespace.class, () -> TestNamespace.open(scope.setup().config()));
    return type == TestNamespace.class
        ? keys
        : opened(context, scope, Client.class, keys::newClient);
  }

  /**
   * Opens a resource once per context. The replacement of the deprecated method requires JUnit 6.
   */
  @SuppressWarnings("deprecation")
  private static <T extends AutoCloseable> T opened(
      ExtensionContext owner, Scope scope, Class<T> type, Supplier<T> open) {
    Owned owned =
        owner
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(scope.key(type), _ -> new Owned(open.get()), Owned.class);
    return type.cast(requireNonNull(owned).resource());
  }

  private static <T> @Nullable T started(ExtensionContext context, Scope scope, Class<T> type) {
    Owned owned = context.getStore(NAMESPACE).get(scope.key(type), Owned.class);
    return owned == null ? null : type.cast(owned.resource());
  }

  /**
   * A resource that JUnit closes with its context: as a {@code CloseableResource} before 5.13, as
   * an {@link AutoCloseable} from then on.
   */
  @SuppressWarnings("deprecation")
  private record Owned(AutoCloseable resource)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() throws Exception {
      resource.close();
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    attachState(context, failure);
    throw failure;
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    attachState(context, failure);
    throw failure;
  }

  private void attachState(ExtensionContext context, Throwable failure) {
    if (failure instanceof TestAbortedException) {
      return;
    }
    try {
      Scope scope = scope(context);
      TestCluster cluster = started(context, scope, TestCluster.class);
      TestNamespace keys = started(context, scope, TestNamespace.class);
      if (cluster != null) {
        failure.addSuppressed(new StateOfMembers(cluster.describe()));
      } else if (keys != null) {
        failure.addSuppressed(new StateOfMembers(keys.describe()));
      }
    } catch (RuntimeException e) {
      failure.addSuppressed(e); // The failure of the test matters more.
    }
  }

  /** Shows the state of the members where all tools show it: in the stack trace of the failure. */
  private static final class StateOfMembers extends RuntimeException {
    private static final long serialVersionUID = 1;

    StateOfMembers(String description) {
      super("when the test failed:\n" + description, null, false, false);
    }
  }
}
