/**
 * A TCP forwarder that gives clients one address for all members of a cluster. Start with {@link
 * io.cornerstone.cli.gateway.Gateway}.
 */
@NullMarked
package io.cornerstone.cli.gateway;

import org.jspecify.annotations.NullMarked;
