/** Tests of the client's software transactions against Cornerstone and a real etcd. */
@NullMarked
package io.cornerstone.it.stm;

import org.jspecify.annotations.NullMarked;
