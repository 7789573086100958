@NullMarked
package io.cornerstone.server.version;

import org.jspecify.annotations.NullMarked;
