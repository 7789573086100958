/** Tests of the rank of a cluster. */
@NullMarked
package io.cornerstone.server.autopilot.rank;

import org.jspecify.annotations.NullMarked;
