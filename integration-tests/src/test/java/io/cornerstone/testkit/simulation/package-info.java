/** Tests of the simulation, and simulated tests of the client. */
@NullMarked
package io.cornerstone.testkit.simulation;

import org.jspecify.annotations.NullMarked;
