/** The requests to other v2 servers that discovery and migration need. */
@NullMarked
package io.cornerstone.cli.v2.client;

import org.jspecify.annotations.NullMarked;
