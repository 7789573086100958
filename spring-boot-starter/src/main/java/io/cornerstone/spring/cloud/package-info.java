/**
 * Spring Cloud's service registry and discovery.
 *
 * <h2>Stored values</h2>
 *
 * <p>An instance is stored as {@code {"Op":0,"Addr":"10.0.0.7:8080","Metadata":{"zone":"a"}}}, and
 * Java also finds what Go programs register in that format. The metadata has {@code secure} and
 * {@code instanceId} only if they differ from HTTP and the address. Metadata that is not an object
 * appears under the name {@code metadata}.
 *
 * <p>An instance without a port has no key, and neither has one whose status is not {@code UP}.
 * Actuator's endpoint {@code serviceregistry} sets the status. Each change clears the service from
 * the load balancer's cache.
 *
 * <h2>During an outage</h2>
 *
 * <p>The first lookup of a service waits for one call timeout, and then returns no instances.
 * Registering and unregistering wait for two seconds, and continue in the background.
 *
 * <p>With {@code watch-services}, {@code getServices} returns the last known names. Otherwise it
 * throws after one call timeout. Spring Cloud's health indicator for discovery does not wait for
 * that: it is down together with the indicator {@code cornerstone}, unless that one is switched
 * off. {@code spring.cloud.discovery.client.health-indicator.enabled=false} removes the indicator
 * for discovery.
 */
@NullMarked
package io.cornerstone.spring.cloud;

import org.jspecify.annotations.NullMarked;
