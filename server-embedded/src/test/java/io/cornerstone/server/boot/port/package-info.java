/** Tests of the listeners of a port. */
@NullMarked
package io.cornerstone.server.boot.port;

import org.jspecify.annotations.NullMarked;
