/** TLS, pages and metrics on the ports of the proxy, built from the parts of a member. Internal. */
@NullMarked
package io.cornerstone.cli.proxy.port;

import org.jspecify.annotations.NullMarked;
