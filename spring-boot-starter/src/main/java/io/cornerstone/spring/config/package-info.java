/**
 * Imports properties from the cluster, and follows their changes.
 *
 * <h2>Values</h2>
 *
 * <p>Values are UTF-8 without NUL, with or without a byte order mark, and with any line ends. A
 * value of one line loses its final line break. Documents can have several parts with {@code
 * spring.config.activate.on-profile}. They cannot activate profiles or import further locations.
 * With {@code spring-cloud-context}, values that begin with {@code {cipher}} are decrypted as those
 * of files are, by {@code encrypt.*}.
 *
 * <h2>The start</h2>
 *
 * <p>The start fails if the user may not read some of the keys. Unreadable keys of an {@code
 * optional:} location or of the default profile only cause a warning, and are left out until the
 * next start.
 *
 * <p>If neither {@code cornerstone.endpoints} nor the embedded member is set, imports are loaded
 * too late to affect conditions or the web server. AOT processing reads no imports, so they cannot
 * decide conditions in such a build either.
 *
 * <h2>Bad changes</h2>
 *
 * <p>The application never sees a malformed document, a value that a properties bean cannot bind or
 * validate, or the deletion of the last key of a location without {@code optional:}. It does see a
 * value that fails one of its converters, an init method, a bean of {@code @RefreshScope} or a
 * listener, until the change is taken back a moment later. A properties bean of a request or a
 * session is checked only if it is a component with a scoped proxy.
 *
 * <p>Changes of other keys still apply. When you repair the bad key, the other keys of its
 * transaction apply too.
 */
@NullMarked
package io.cornerstone.spring.config;

import org.jspecify.annotations.NullMarked;
