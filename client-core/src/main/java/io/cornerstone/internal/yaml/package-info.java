/**
 * Reads the YAML of configuration files, for the client and the program. Needs the optional YAML
 * library. Not part of the API: it can change in any release.
 */
@NullMarked
package io.cornerstone.internal.yaml;

import org.jspecify.annotations.NullMarked;
