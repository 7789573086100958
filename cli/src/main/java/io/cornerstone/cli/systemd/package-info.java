/** The readiness notification for systemd. Internal. */
@NullMarked
package io.cornerstone.cli.systemd;

import org.jspecify.annotations.NullMarked;
