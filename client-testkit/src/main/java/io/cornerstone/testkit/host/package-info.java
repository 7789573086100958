/** What the backends need of the machine: ports, proxies, directories and processes. Internal. */
@NullMarked
package io.cornerstone.testkit.host;

import org.jspecify.annotations.NullMarked;
