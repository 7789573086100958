/** Reads flags, variables and configuration files as etcd does. Internal. */
@NullMarked
package io.cornerstone.cli.flags;

import org.jspecify.annotations.NullMarked;
