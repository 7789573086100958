/** Hazelcast in the comparison of embedded clusters. */
@NullMarked
package io.cornerstone.benchmarks.hazelcast;

import org.jspecify.annotations.NullMarked;
