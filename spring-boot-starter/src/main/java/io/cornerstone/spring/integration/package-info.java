/** Spring Integration's locks, leader election and metadata store. */
@NullMarked
package io.cornerstone.spring.integration;

import org.jspecify.annotations.NullMarked;
