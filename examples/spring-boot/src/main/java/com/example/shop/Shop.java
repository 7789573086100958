package com.example.shop;

import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.client.RestClient;

/** A service that runs as several instances. */
@ConfigurationPropertiesScan
@EnableSchedulerLock(defaultLockAtMostFor = "5s")
@SpringBootApplication
@EnableScheduling
public class Shop {
  static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @Bean
  @LoadBalanced
  RestClient.Builder services() {
    return RestClient.builder();
  }
}
