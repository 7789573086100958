/** Measures servers that run inside the application. */
@NullMarked
package io.cornerstone.benchmarks.embedded;

import org.jspecify.annotations.NullMarked;
