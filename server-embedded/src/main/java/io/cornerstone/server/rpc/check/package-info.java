/** Checks a request before it is proposed: its form, the quota and the limits. Internal. */
@NullMarked
package io.cornerstone.server.rpc.check;

import org.jspecify.annotations.NullMarked;
