package io.cornerstone.spring.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.core.env.MapPropertySource;

/**
 * Marks the position of each {@code cornerstone:} import among the property sources, and reads
 * nothing. At this point Boot has not loaded the files of the profiles, which often name the
 * endpoints. {@link Imports} puts the properties at the marks later. A manual refresh of Spring
 * Cloud replaces only the marks, so it cannot bring in a value that was refused.
 */
final class ImportResolver
    implements ConfigDataLocationResolver<ImportResolver.Resource>,
        ConfigDataLoader<ImportResolver.Resource> {
  static final String PREFIX = "cornerstone:";

  /** One location. */
  static final class Resource extends ConfigDataResource {
    private final String path;
    private final boolean mayBeMissing;

    Resource(String path, boolean mayBeMissing) {
      super(mayBeMissing);
      this.path = path;
      this.mayBeMissing = mayBeMissing;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Resource resource && toString().equals(resource.toString());
    }

    @Override
    public int hashCode() {
      return toString().hashCode();
    }

    @Override
    public String toString() {
      return (mayBeMissing ? ConfigDataLocation.OPTIONAL_PREFIX : "") + PREFIX + path;
    }
  }

  /** An empty source with the name of a location. */
  static final class Mark extends MapPropertySource {
    final String path;
    final boolean isOptional;

    Mark(Resource resource) {
      super(resource.toString(), Map.of());
      this.path = resource.path;
      this.isOptional = resource.mayBeMissing;
    }
  }

  @Override
  public boolean isResolvable(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return location.hasPrefix(PREFIX);
  }

  @Override
  public List<Resource> resolve(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return Stream.of(location.split())
        .map(part ->
            new Resource(
                part.getNonPrefixedValue(PREFIX).strip(),
                location.isOptional() || part.isOptional()))
        .toList();
  }

  @Override
  public ConfigData load(ConfigDataLoaderContext context, Resource resource) {
    return new ConfigData(List.of(new Mark(resource)));
  }
}
