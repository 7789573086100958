/**
 * Adapts client and server to the gRPC and protobuf jars that the application has chosen. Not part
 * of the public API.
 */
@NullMarked
package io.cornerstone.protocol.library;

import org.jspecify.annotations.NullMarked;
