/** Compares our server with a real etcd. */
@NullMarked
package io.cornerstone.benchmarks.server;

import org.jspecify.annotations.NullMarked;
