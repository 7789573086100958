/** Measures what the proxy saves a member that has many watchers. */
@NullMarked
package io.cornerstone.benchmarks.proxy;

import org.jspecify.annotations.NullMarked;
