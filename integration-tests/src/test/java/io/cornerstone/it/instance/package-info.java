/** Tests of clusters that form and heal themselves. */
@NullMarked
package io.cornerstone.it.instance;

import org.jspecify.annotations.NullMarked;
