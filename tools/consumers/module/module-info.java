/** An application on the module path, with the optional libraries. */
module demo {
  requires io.cornerstone.recipes;
  requires io.cornerstone.server;
  requires io.opentelemetry.api;
  requires micrometer.core;
  requires org.snakeyaml.engine;
}
