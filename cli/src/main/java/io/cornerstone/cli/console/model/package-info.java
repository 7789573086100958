/**
 * What the console reads and changes for one user, through the public client. Internal to the
 * program.
 */
@NullMarked
package io.cornerstone.cli.console.model;

import org.jspecify.annotations.NullMarked;
