package io.cornerstone.testkit.junit;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Capability;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides tests with a real cluster. By default all tests share one, and each test has its own
 * keys:
 *
 * <pre>{@code
 * @WithCluster
 * class OrdersTest {
 *   @Test
 *   void isPaid(Client client) {
 *     client.kv().put("orders/17", "paid").join(); // No other test sees this key.
 *   }
 * }
 * }</pre>
 *
 * <p>A test class that declares a {@link io.cornerstone.testkit.cluster.TestCluster} has one of its
 * own, which its tests can break:
 *
 * <pre>{@code
 * @WithCluster(members = 3)
 * class OutageTest {
 *   @Test
 *   void survivesTheLeader(TestCluster cluster, Client client) {
 *     cluster.awaitLeader().kill();
 *     cluster.awaitLeader(); // Before the election, a put can have an unknown outcome.
 *     client.kv().put("a", "b").join();
 *   }
 * }
 * }</pre>
 *
 * <p>Parameters of these types are provided:
 *
 * <ul>
 *   <li>{@link io.cornerstone.client.Client}: a client, which is closed after the test. It sees the
 *       keys of the test or, with {@link Isolation#CLUSTER}, the whole store;
 *   <li>{@link io.cornerstone.testkit.namespace.TestNamespace}: the keys of the test, for further
 *       clients and other libraries. Only with {@link Isolation#NAMESPACE};
 *   <li>{@link io.cornerstone.testkit.cluster.TestCluster}: the cluster. All tests of the class
 *       then have {@link Isolation#CLUSTER}. Faults end with their test, and members that a test
 *       has stopped are restarted before the next one, or before {@code @AfterAll}. If the build
 *       runs the methods of a class in parallel, such a class needs the execution mode {@code
 *       SAME_THREAD};
 *   <li>{@link io.cornerstone.testkit.cluster.Faults}: the faults of the cluster, with the same
 *       effect;
 *   <li>{@link io.cornerstone.testkit.history.client.ClientHistory}: records the client of the
 *       test, and other clients that the test passes to it. When the test has passed, the faults
 *       end, and the history is checked: a stale read or a lost event then fails the test.
 * </ul>
 *
 * <p>A parameter that another extension resolves because of an annotation, such as {@code @Mock} or
 * {@code @Autowired}, is left to that extension.
 *
 * <p>The parameters of a {@code @BeforeAll} method belong to the class: its tests then share one
 * client, and with it the keys. All invocations of a {@code @ParameterizedClass} count as one
 * class. A test that the backend cannot run is skipped with the reason. If a test fails, the state
 * of the members is attached to the failure as a suppressed exception.
 *
 * <p>Works with JUnit 5.10 and later, including JUnit 6. {@link ClusterExtension} offers the same
 * with further settings.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(ClusterExtension.class)
public @interface WithCluster {
  /** Number of members. */
  int members() default 1;

  /**
   * Whether the test shares a cluster, or has one of its own. It always has one of its own if it
   * declares the cluster as a parameter.
   */
  Isolation isolation() default Isolation.NAMESPACE;

  /**
   * Where the members run, in the form that {@link Backend} describes. By default the system
   * property {@value Backend#PROPERTY} decides.
   */
  String backend() default "";

  /**
   * Flags of etcd for all members; see {@link
   * io.cornerstone.testkit.cluster.TestClusterConfig#withFlags}.
   */
  String[] flags() default {};

  /**
   * The port of 127.0.0.1 on which the first member serves clients; 0 for a free one. With a fixed
   * port, the tests have {@link Isolation#CLUSTER}, and the cluster runs even if they declare no
   * parameter. See {@link io.cornerstone.testkit.cluster.TestClusterConfig#withClientPort}.
   */
  int clientPort() default 0;

  /**
   * Whether all connections are encrypted; see {@link
   * io.cornerstone.testkit.cluster.TestClusterConfig#withTls}.
   */
  boolean tls() default false;

  /**
   * Whether clients must log in. The client of the test is the administrator; see {@link
   * io.cornerstone.testkit.cluster.TestClusterConfig#withAccessControl}.
   */
  boolean accessControl() default false;

  /**
   * What the test does with the members. It is skipped on backends that do not support that. {@link
   * Capability#LINKS} also provides the proxies for faults of links.
   */
  Capability[] needs() default {};
}
