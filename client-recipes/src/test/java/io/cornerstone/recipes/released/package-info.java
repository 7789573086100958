/** Tests of the recipes beside those of the last release. */
@NullMarked
package io.cornerstone.recipes.released;

import org.jspecify.annotations.NullMarked;
