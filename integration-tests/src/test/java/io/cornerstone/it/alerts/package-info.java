/** Tests of the alerting rules for Prometheus in {@code deploy/prometheus}. */
@NullMarked
package io.cornerstone.it.alerts;

import org.jspecify.annotations.NullMarked;
