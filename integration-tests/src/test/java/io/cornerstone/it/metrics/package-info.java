/** Compares the server's metrics with those of a real etcd. */
@NullMarked
package io.cornerstone.it.metrics;

import org.jspecify.annotations.NullMarked;
