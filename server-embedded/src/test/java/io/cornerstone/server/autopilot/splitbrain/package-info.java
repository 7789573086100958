/** Tests of the rank of a cluster. */
@NullMarked
package io.cornerstone.server.autopilot.splitbrain;

import org.jspecify.annotations.NullMarked;
