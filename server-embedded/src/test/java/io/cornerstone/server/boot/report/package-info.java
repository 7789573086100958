/** Tests of the calls that carry reports. */
@NullMarked
package io.cornerstone.server.boot.report;

import org.jspecify.annotations.NullMarked;
