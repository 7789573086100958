package io.cornerstone.spring.config.scanned;

import io.cornerstone.spring.config.DeclarationsIT;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;

/** Has a package of its own, so that a scan finds no other class. */
@ConfigurationProperties("pay")
@RefreshScope
public class ScannedFees extends DeclarationsIT.Settable {}
