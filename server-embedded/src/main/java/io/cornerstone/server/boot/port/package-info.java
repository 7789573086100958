/**
 * Binds the listeners of a port, and decides whether their connections are encrypted. A port is
 * bound before its member exists, so its services are set later, and built at their first use.
 */
@NullMarked
package io.cornerstone.server.boot.port;

import org.jspecify.annotations.NullMarked;
