package io.cornerstone.cli.inspect;

import io.cornerstone.client.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * A part of a list. The work for one page is bounded, so it can be short or empty and still have a
 * successor.
 *
 * @param next the cursor for the next page, safe in a URL; empty after the last page
 * @param skipped long runs of other data that were not read key by key; a recipe there is only
 *     found through the lease of a session
 */
public record Page<T>(List<T> items, Optional<String> next, List<KeyRange> skipped) {}
