/**
 * A throwaway cluster with running recipes, for {@code console --demo}. Internal to the program.
 */
@NullMarked
package io.cornerstone.cli.console.demo;

import org.jspecify.annotations.NullMarked;
