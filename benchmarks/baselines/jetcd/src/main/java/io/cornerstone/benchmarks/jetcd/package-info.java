/** The load of the comparison with jetcd. */
@NullMarked
package io.cornerstone.benchmarks.jetcd;

import org.jspecify.annotations.NullMarked;
