package io.cornerstone.spring.internal;

import io.cornerstone.spring.CornerstoneConnectionDetails;
import org.springframework.beans.factory.ListableBeanFactory;

/** The connection to a container that has {@code ServiceConnection}. */
public interface ContainerDetails extends CornerstoneConnectionDetails {
  /** Whether such a bean is defined by now. Starts no container. */
  static boolean isIn(ListableBeanFactory beans) {
    return beans.getBeanNamesForType(ContainerDetails.class, true, false).length > 0;
  }
}
