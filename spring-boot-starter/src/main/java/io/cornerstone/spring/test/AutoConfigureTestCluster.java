package io.cornerstone.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the context of a test a real cluster, instead of the one in its properties.
 *
 * <pre>{@code
 * @SpringBootTest
 * @AutoConfigureTestCluster
 * class OrdersTest {
 *   @Autowired Client client; // Sees the keys of the application.
 * }
 * }</pre>
 *
 * <p>In a slice such as {@code @WebMvcTest} or {@code @DataJpaTest}, and in a plain context, it
 * also adds the starter's beans, and makes its annotations work. It overrides {@code
 * cornerstone.enabled=false}.
 *
 * <p>By default all contexts of a JVM share one cluster, and each has keys of its own. They live as
 * long as the context, so tests with a cached context share them. The system property {@code
 * cornerstone.backend} chooses the kind of cluster. Needs {@code cornerstone-client-testkit}.
 *
 * <p>The annotation replaces the connection settings, the key prefix and the embedded member. If
 * your application makes its own {@code Client}, take the endpoints from the bean {@code
 * CornerstoneConnectionDetails}, and the prefix from the property {@code cornerstone.key-prefix}.
 * Otherwise the start fails. At the JVM's exit, the cluster waits up to 20 seconds for the contexts
 * to close.
 *
 * <p>A slice also gets the adapter for ShedLock, and Boot's JSON mapper and class proxies. Add
 * other adapters with {@code @ImportAutoConfiguration}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface AutoConfigureTestCluster {
  /** Number of members. */
  int members() default 1;

  /**
   * Whether the context has a cluster of its own, which its tests may break, and whose time they
   * may move. The context then has the beans {@code TestCluster} and {@code Faults}. Faults end
   * with their test.
   */
  boolean faults() default false;

  /** Keys that exist before the application imports its configuration, as {@code key=value}. */
  String[] keys() default {};
}
