package io.cornerstone.spring.config;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of imported configuration.
 *
 * @param enabled Whether to load the "cornerstone:" locations of spring.config.import.
 * @param refresh Whether to follow changes and rebind beans. Needs spring-cloud-context.
 */
@ConfigurationProperties("cornerstone.config")
record ConfigProperties(
    @DefaultValue("true") boolean enabled, @DefaultValue("true") boolean refresh) {}
