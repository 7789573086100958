/** Compares the client with other Java clients of etcd. */
@NullMarked
package io.cornerstone.benchmarks.clients;

import org.jspecify.annotations.NullMarked;
