/** Detects that the cluster has another history than the one that the client has seen. */
@NullMarked
package io.cornerstone.client.internal.history;

import org.jspecify.annotations.NullMarked;
