/** The command {@code console}: its flags and its process. Internal to the program. */
@NullMarked
package io.cornerstone.cli.console;

import org.jspecify.annotations.NullMarked;
