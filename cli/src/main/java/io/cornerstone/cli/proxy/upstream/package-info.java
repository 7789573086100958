/** Connections and calls from the proxy to the members. Not an API. */
@NullMarked
package io.cornerstone.cli.proxy.upstream;

import org.jspecify.annotations.NullMarked;
