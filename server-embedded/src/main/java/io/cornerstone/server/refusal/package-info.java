/** The refusal of a request with one of etcd's errors. Every package of the server may use it. */
@NullMarked
package io.cornerstone.server.refusal;

import org.jspecify.annotations.NullMarked;
