package demo;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A web application that ends as soon as it has started. */
@SpringBootApplication
public class Plain {
  public static void main(String[] arguments) {
    SpringApplication.run(Plain.class, arguments);
    Runtime.getRuntime().halt(0);
  }
}
