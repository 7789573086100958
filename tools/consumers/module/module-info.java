/** An application on the module path, with both observers. */
module demo {
  requires io.cornerstone.recipes;
  requires io.cornerstone.server;
  requires io.opentelemetry.api;
  requires micrometer.core;
}
