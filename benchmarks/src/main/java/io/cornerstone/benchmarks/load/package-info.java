/** A load generator for any etcd endpoint. */
@NullMarked
package io.cornerstone.benchmarks.load;

import org.jspecify.annotations.NullMarked;
