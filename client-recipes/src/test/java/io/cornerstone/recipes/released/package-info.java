/** Tests of the recipes beside those of a release. */
@NullMarked
package io.cornerstone.recipes.released;

import org.jspecify.annotations.NullMarked;
