package io.cornerstone.spring.internal;

import io.cornerstone.spring.CornerstoneConnectionDetails;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Lets a container outrank the application's own connection details, even primary ones. */
public final class ContainerSetup implements BeanFactoryPostProcessor {
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanNamesForType(CornerstoneConnectionDetails.class, true, false)) {
      if (beans.containsBeanDefinition(name)) {
        beans.getBeanDefinition(name).setPrimary(false);
      }
    }
    for (String name : beans.getBeanNamesForType(ContainerDetails.class, true, false)) {
      beans.getBeanDefinition(name).setPrimary(true);
    }
    beans.addBeanPostProcessor(
        new OtherCluster(() -> beans.getBean(ContainerDetails.class).getEndpoints()));
  }
}
