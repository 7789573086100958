/** Calls to a member in the same JVM, without a socket. The client loop is their event loop. */
@NullMarked
package io.cornerstone.client.internal.local;

import org.jspecify.annotations.NullMarked;
