package io.cornerstone.spring.internal.methods;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.json.GsonCodec;
import io.cornerstone.client.json.Jackson3Codec;
import io.cornerstone.client.json.JacksonCodec;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.JsonCodecs;
import java.lang.reflect.Type;
import java.time.Month;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Uses the application's mapper of Jackson, or else a default one, or else Gson, which comes with
 * gRPC. Each library has a class of its own, which is loaded only if the library is there.
 *
 * <p>Stored payloads outlive their classes, so they can gain and lose fields, however strict the
 * application's mapper is with requests.
 */
final class MapperCodecs {
  private static final Log LOG = Log.of(MapperCodecs.class);

  private MapperCodecs() {}

  static JsonCodecs of(ListableBeanFactory beans, @Nullable ClassLoader loader) {
    boolean has3 = ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", loader);
    boolean has2 = ClassUtils.isPresent("com.fasterxml.jackson.databind.ObjectMapper", loader);
    if (has3 && (Jackson3.isBean(beans) || !(has2 && Jackson2.isBean(beans)))) {
      return new Jackson3(beans);
    }
    return has2
        ? new Jackson2(beans)
        : new OfGson(beans.getBeanProvider(Gson.class).getIfUnique(Gson::new));
  }

  private static final class Jackson3 implements JsonCodecs {
    private final tools.jackson.databind.ObjectMapper mapper;

    Jackson3(ListableBeanFactory beans) {
      tools.jackson.databind.json.JsonMapper own =
          beans
              .getBeanProvider(tools.jackson.databind.json.JsonMapper.class)
              .getIfUnique(() ->
                  tools.jackson.databind.json.JsonMapper.builder().findAndAddModules().build());
      // Jackson 2 would read the number of a month as that of the next one.
      SimpleModule months = new SimpleModule("month names");
      if (own.writeValueAsString(Month.JANUARY).equals("1")) {
        months.addSerializer(Month.class, ToStringSerializer.instance);
      }
      mapper =
          own.rebuild()
              .addModule(months)
              .disable(
                  tools.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                  tools.jackson.databind.DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                  tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                  tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
              .build();
    }

    static boolean isBean(ListableBeanFactory beans) {
      return beans.getBeanProvider(tools.jackson.databind.json.JsonMapper.class).getIfUnique()
          != null;
    }

    @Override
    public <T> Codec<T> ofType(Type type) {
      return Jackson3Codec.of(
          mapper,
          new tools.jackson.core.type.TypeReference<T>() {
            @Override
            public Type getType() {
              return type;
            }
          });
    }
  }

  private static final class Jackson2 implements JsonCodecs {
    private final ObjectMapper mapper;

    Jackson2(ListableBeanFactory beans) {
      mapper =
          lenient(
              beans
                  .getBeanProvider(ObjectMapper.class)
                  .getIfUnique(() -> new ObjectMapper().findAndRegisterModules()));
    }

    private static ObjectMapper lenient(ObjectMapper mapper) {
      DeserializationFeature[] strict = {
        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES
      };
      if (Stream.of(strict).noneMatch(mapper::isEnabled)) {
        return mapper;
      }
      try {
        ObjectMapper copy = mapper.copy();
        return copy.setConfig(copy.getDeserializationConfig().withoutFeatures(strict));
      } catch (IllegalStateException e) {
        LOG.warn(
            "stored payloads cannot gain or lose fields, because the application's ObjectMapper is strict: {}",
            e.getMessage());
        return mapper;
      }
    }

    static boolean isBean(ListableBeanFactory beans) {
      return beans.getBeanProvider(ObjectMapper.class).getIfUnique() != null;
    }

    @Override
    public <T> Codec<T> ofType(Type type) {
      return JacksonCodec.of(
          mapper,
          new TypeReference<T>() {
            @Override
            public Type getType() {
              return type;
            }
          });
    }
  }

  private record OfGson(Gson gson) implements JsonCodecs {
    @Override
    @SuppressWarnings("unchecked") // The caller names the type twice.
    public <T> Codec<T> ofType(Type type) {
      return GsonCodec.of(gson, (TypeToken<T>) TypeToken.get(type));
    }
  }
}
