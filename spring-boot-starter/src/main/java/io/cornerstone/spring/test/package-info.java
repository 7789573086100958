/** Gives the context of a Spring test a cluster. Needs {@code cornerstone-client-testkit}. */
@NullMarked
package io.cornerstone.spring.test;

import org.jspecify.annotations.NullMarked;
