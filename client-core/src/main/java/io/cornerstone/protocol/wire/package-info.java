/**
 * The messages and stubs of the wire protocol, which are generated from the {@code .proto} files of
 * this module. Not part of the API.
 */
package io.cornerstone.protocol.wire;
