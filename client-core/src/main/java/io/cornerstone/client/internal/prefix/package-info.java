/** What a client with a key prefix needs beyond a namespace. */
@NullMarked
package io.cornerstone.client.internal.prefix;

import org.jspecify.annotations.NullMarked;
