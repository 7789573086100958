/** The flags of a member, and the configuration that they stand for. Internal. */
@NullMarked
package io.cornerstone.cli.settings;

import org.jspecify.annotations.NullMarked;
