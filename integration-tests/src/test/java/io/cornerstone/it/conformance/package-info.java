/**
 * Tests of the server's responses on the wire protocol, call by call. The cases are scripts with
 * recorded responses, which run against Cornerstone and a real etcd.
 */
@NullMarked
package io.cornerstone.it.conformance;

import org.jspecify.annotations.NullMarked;
