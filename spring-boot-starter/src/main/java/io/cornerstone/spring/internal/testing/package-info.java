/** Internal: connects the context of a test to a cluster of the test kit. */
@NullMarked
package io.cornerstone.spring.internal.testing;

import org.jspecify.annotations.NullMarked;
