/** Measures how fast servers for tests start. */
@NullMarked
package io.cornerstone.benchmarks.starts;

import org.jspecify.annotations.NullMarked;
