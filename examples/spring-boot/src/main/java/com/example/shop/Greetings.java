package com.example.shop;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Answers with a setting from the cluster, or asks another instance for it. */
@RestController
public class Greetings {
  /** Follows the key {@code config/shop/shop.greeting}. */
  @ConfigurationProperties("shop")
  public static class Settings {
    private volatile String greeting = "hello";

    public String getGreeting() {
      return greeting;
    }

    public void setGreeting(String greeting) {
      this.greeting = greeting;
    }
  }

  private final Settings settings;
  private final RestClient shop;

  Greetings(Settings settings, RestClient.Builder services) {
    this.settings = settings;
    this.shop = services.baseUrl("http://shop").build();
  }

  @GetMapping("/greeting")
  public String greeting() {
    return settings.getGreeting() + " from " + ProcessHandle.current().pid();
  }

  @GetMapping("/relay")
  public String relay() {
    return shop.get().uri("/greeting").retrieve().body(String.class);
  }
}
