/** The lock and election services. Internal. */
@NullMarked
package io.cornerstone.server.rpc.lock;

import org.jspecify.annotations.NullMarked;
