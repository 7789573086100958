package io.cornerstone.spring.internal.methods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdentityTextsTest {
  private static final Object[] NO_ARGUMENTS = {};

  /** The JDK's loaders keep an entry for each name that they were asked to load, also in vain. */
  @Test
  void loadsOnlyClassesThatExist() {
    List<String> asked = new ArrayList<>();
    ClassLoader loader =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          public Class<?> loadClass(String name) throws ClassNotFoundException {
            asked.add(name);
            return super.loadClass(name);
          }
        };

    assertThat(IdentityTexts.find("docs/eu.order17@20270105", NO_ARGUMENTS, loader)).isEmpty();
    assertThat(IdentityTexts.find("docs.java.lang.Object@1b6d3586", NO_ARGUMENTS, loader))
        .contains("java.lang.Object");

    assertThat(asked).containsExactly("java.lang.Object");
  }
}
