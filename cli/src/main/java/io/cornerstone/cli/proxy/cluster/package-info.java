/** The proxy's own calls: registration, member list, and health. Not an API. */
@NullMarked
package io.cornerstone.cli.proxy.cluster;

import org.jspecify.annotations.NullMarked;
