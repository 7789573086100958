package com.example.orders;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A service whose orders reach their queue even if it dies right after the commit. */
@SpringBootApplication
public class Application {
  static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }
}
