/** Answers a call, and turns a failure into its status. Internal. */
@NullMarked
package io.cornerstone.server.rpc.call;

import org.jspecify.annotations.NullMarked;
