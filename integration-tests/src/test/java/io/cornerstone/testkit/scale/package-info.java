/** Tests with very many watchers and leases. */
@NullMarked
package io.cornerstone.testkit.scale;

import org.jspecify.annotations.NullMarked;
