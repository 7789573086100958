/** Bounds the memory of responses and events that clients have not accepted yet. Internal. */
@NullMarked
package io.cornerstone.server.rpc.budget;

import org.jspecify.annotations.NullMarked;
