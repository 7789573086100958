/** The commands that work on files without a server: {@code utl} and {@code snapshot}. Internal. */
@NullMarked
package io.cornerstone.cli.utl;

import org.jspecify.annotations.NullMarked;
