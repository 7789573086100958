/**
 * The tree of the v2 API, and its representation in v3 keys. Pure: no threads, clocks or sockets.
 */
@NullMarked
package io.cornerstone.cli.v2.tree;

import org.jspecify.annotations.NullMarked;
