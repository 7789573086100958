/**
 * The HTTP API of etcd 2, translated to reads and transactions of the member's revision store.
 * {@link io.cornerstone.cli.v2.V2Api} is the entry point.
 */
@NullMarked
package io.cornerstone.cli.v2;

import org.jspecify.annotations.NullMarked;
