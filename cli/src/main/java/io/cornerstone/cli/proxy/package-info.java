/** A gRPC proxy for many clients of one cluster; see {@link io.cornerstone.cli.proxy.GrpcProxy}. */
@NullMarked
package io.cornerstone.cli.proxy;

import org.jspecify.annotations.NullMarked;
