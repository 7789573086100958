/** The loads that compare our Spring annotations and Kotlin calls with the plain calls. */
@NullMarked
package io.cornerstone.benchmarks.adapters;

import org.jspecify.annotations.NullMarked;
