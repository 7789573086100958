/** The command {@code gateway}. Internal. */
@NullMarked
package io.cornerstone.cli.gateway.command;

import org.jspecify.annotations.NullMarked;
