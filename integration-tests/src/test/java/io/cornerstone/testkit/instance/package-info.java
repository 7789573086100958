/** Tests of clusters that form and heal themselves. */
@NullMarked
package io.cornerstone.testkit.instance;

import org.jspecify.annotations.NullMarked;
