/** Tests of the autopilot package. */
@NullMarked
package io.cornerstone.server.autopilot;

import org.jspecify.annotations.NullMarked;
