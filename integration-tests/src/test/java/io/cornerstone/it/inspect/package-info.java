/** What the command line and the console see of the recipes. */
@NullMarked
package io.cornerstone.it.inspect;

import org.jspecify.annotations.NullMarked;
