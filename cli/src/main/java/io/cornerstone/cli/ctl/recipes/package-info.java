/** The text that the commands {@code ctl recipes …} print. */
@NullMarked
package io.cornerstone.cli.ctl.recipes;

import org.jspecify.annotations.NullMarked;
