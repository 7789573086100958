package io.cornerstone.spring;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.PartitionHold;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a singleton bean for each partition that this instance owns, on a thread of its
 * own. The instances share the partitions out, as with {@link Coordinator#partitions}.
 *
 * <pre>{@code
 * @Partitioned(value = "tenants", count = "64")
 * public void serve(int partition, PartitionHold hold) throws InterruptedException { … }
 * }</pre>
 *
 * <p>The method returns {@code void}. It takes an {@code int} and, if it needs checkpoints, a
 * {@link PartitionHold}. It works until it is interrupted, and is called again after a pause if it
 * ends earlier. The instance joins when the application is ready, and then keeps the JVM alive.
 *
 * <p>If the bean has {@code @RefreshScope}, each refresh interrupts the method. About a second
 * after it has ended, it is called on the new bean. The instance keeps its partitions meanwhile.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface Partitioned {
  /** The name of the partitions; may contain properties as {@code ${…}}. */
  String value();

  /** The number of partitions, which is the same for all instances; may be a property. */
  String count();
}
