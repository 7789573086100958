/**
 * What the benchmarks share: workloads, the closed loop, clocks and tables. Each program has a
 * package below.
 */
@NullMarked
package io.cornerstone.benchmarks;

import org.jspecify.annotations.NullMarked;
