/** The command {@code grpc-proxy}. Internal. */
@NullMarked
package io.cornerstone.cli.proxy.command;

import org.jspecify.annotations.NullMarked;
