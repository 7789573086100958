package io.cornerstone.spring.shedlock;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of ShedLock's locks.
 *
 * @param enabled Whether to provide a LockProvider.
 * @param prefix Prefix of the keys of the locks.
 */
@ConfigurationProperties("cornerstone.shedlock")
record ShedLockProperties(
    @DefaultValue("true") boolean enabled, @DefaultValue("shedlock/") String prefix) {}
