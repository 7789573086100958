/** How soon the work of an application goes on after an outage, and what that costs the cluster. */
@NullMarked
package io.cornerstone.recipes.outage;

import org.jspecify.annotations.NullMarked;
