/**
 * The keys that are attached to the lease of a session. {@code ContenderKey} creates and removes
 * the key of one contender, also if a request arrives late, and {@code Contenders} reads such keys.
 * {@code KeptKey} creates a key again in each new session. Not part of the API.
 */
@NullMarked
package io.cornerstone.recipes.internal.ephemeral;

import org.jspecify.annotations.NullMarked;
