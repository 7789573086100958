/** Compares the JSON gateway of Cornerstone with that of a real etcd. */
@NullMarked
package io.cornerstone.it.gateway;

import org.jspecify.annotations.NullMarked;
