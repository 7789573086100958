/** Identifies the caller, and checks what the caller may do. Internal. */
@NullMarked
package io.cornerstone.server.rpc.caller;

import org.jspecify.annotations.NullMarked;
