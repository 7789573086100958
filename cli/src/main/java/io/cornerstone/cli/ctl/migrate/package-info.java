/** Copies the nodes of the v2 API to v3 keys. */
@NullMarked
package io.cornerstone.cli.ctl.migrate;

import org.jspecify.annotations.NullMarked;
