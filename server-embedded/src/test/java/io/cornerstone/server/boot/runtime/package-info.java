/** Tests of what a server needs from its JVM. */
@NullMarked
package io.cornerstone.server.boot.runtime;

import org.jspecify.annotations.NullMarked;
