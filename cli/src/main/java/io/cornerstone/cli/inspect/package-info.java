/**
 * What the keys of the recipes mean, for the command line and the console. {@link
 * io.cornerstone.cli.inspect.Inspector} reads them through the public client, so any etcd will do.
 * Not API.
 */
@NullMarked
package io.cornerstone.cli.inspect;

import org.jspecify.annotations.NullMarked;
