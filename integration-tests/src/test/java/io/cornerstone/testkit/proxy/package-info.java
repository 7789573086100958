/** Tests of the gRPC proxy before live members. */
@NullMarked
package io.cornerstone.testkit.proxy;

import org.jspecify.annotations.NullMarked;
