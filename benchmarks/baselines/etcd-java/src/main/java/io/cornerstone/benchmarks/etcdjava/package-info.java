/** The load of the comparison with IBM's etcd-java. */
@NullMarked
package io.cornerstone.benchmarks.etcdjava;

import org.jspecify.annotations.NullMarked;
