/** Tests of the client's namespaces and revision guards against Cornerstone and a real etcd. */
@NullMarked
package io.cornerstone.it.view;

import org.jspecify.annotations.NullMarked;
