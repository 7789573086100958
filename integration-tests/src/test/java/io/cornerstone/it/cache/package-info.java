/** Tests of the client's cache against Cornerstone and a real etcd. */
@NullMarked
package io.cornerstone.it.cache;

import org.jspecify.annotations.NullMarked;
