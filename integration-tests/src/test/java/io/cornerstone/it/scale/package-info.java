/** Tests with very many watchers and leases. */
@NullMarked
package io.cornerstone.it.scale;

import org.jspecify.annotations.NullMarked;
