/** Tests of the console on clusters, and in a browser. */
@NullMarked
package io.cornerstone.it.console;

import org.jspecify.annotations.NullMarked;
