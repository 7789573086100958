package io.cornerstone.client.internal.bulk;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.function.Function;

/** Converts elements as they are read. Guava's views need a type that differs on Android. */
final class MappedSource {
  private MappedSource() {}

  /** A collection stays a collection. */
  static <T, R> Iterable<R> of(Iterable<? extends T> source, Function<T, R> convert) {
    if (!(source instanceof Collection<?> collection)) {
      return () -> mapped(source.iterator(), convert);
    }
    return new AbstractCollection<>() {
      @Override
      public Iterator<R> iterator() {
        return mapped(source.iterator(), convert);
      }

      @Override
      public int size() {
        return collection.size();
      }
    };
  }

  private static <T, R> Iterator<R> mapped(Iterator<? extends T> source, Function<T, R> convert) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return source.hasNext();
      }

      @Override
      public R next() {
        return convert.apply(source.next());
      }
    };
  }
}
