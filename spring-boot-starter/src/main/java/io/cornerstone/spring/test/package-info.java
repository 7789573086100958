/**
 * Gives the context of a Spring test a cluster. Needs {@code cornerstone-client-testkit}.
 *
 * <pre>{@code
 * @SpringBootTest
 * @AutoConfigureTestCluster(keys = "config/shop/shop.greeting=welcome")
 * }</pre>
 */
@NullMarked
package io.cornerstone.spring.test;

import org.jspecify.annotations.NullMarked;
