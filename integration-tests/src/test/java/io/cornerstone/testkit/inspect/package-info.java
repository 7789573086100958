/** What the command line and the console see of the recipes. */
@NullMarked
package io.cornerstone.testkit.inspect;

import org.jspecify.annotations.NullMarked;
