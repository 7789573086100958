package io.cornerstone.spring.cloud;

import io.cornerstone.spring.internal.Calls;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Only the first lookup of a service waits for the cluster. */
final class ClusterDiscoveryClient implements DiscoveryClient {
  private final ServiceViews views;

  ClusterDiscoveryClient(ServiceViews views) {
    this.views = views;
  }

  @Override
  public String description() {
    return ServiceViews.DESCRIPTION;
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    return Calls.join(views.instances(serviceId));
  }

  @Override
  public List<String> getServices() {
    return Calls.join(views.names());
  }
}
