/** Safe retries with resilience4j. An application that uses them adds resilience4j-retry. */
@NullMarked
package io.cornerstone.client.resilience4j;

import org.jspecify.annotations.NullMarked;
