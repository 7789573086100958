/**
 * An instance of a self-forming cluster without its sockets: feeds the autopilot and carries out
 * its decisions on the disk and on the member. The simulation runs all of it.
 */
@NullMarked
package io.cornerstone.server.instance;

import org.jspecify.annotations.NullMarked;
