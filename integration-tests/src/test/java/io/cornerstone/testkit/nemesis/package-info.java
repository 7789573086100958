@NullMarked
package io.cornerstone.testkit.nemesis;

import org.jspecify.annotations.NullMarked;
