/** The logger, the escapes and the wording that the messages of all modules share. */
@NullMarked
package io.cornerstone.internal.text;

import org.jspecify.annotations.NullMarked;
