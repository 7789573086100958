/** The load of the comparison with Curator. */
@NullMarked
package io.cornerstone.benchmarks.curator;

import org.jspecify.annotations.NullMarked;
