/** Serves the watchers of many clients from few watches at the members. Not an API. */
@NullMarked
package io.cornerstone.cli.proxy.watch;

import org.jspecify.annotations.NullMarked;
