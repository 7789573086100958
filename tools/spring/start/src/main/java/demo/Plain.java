package demo;

import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A web application that ends as soon as it has started, and prints the time and its cost. */
@SpringBootApplication
public class Plain {
  public static void main(String[] arguments) {
    SpringApplication.run(Plain.class, arguments);
    long now = System.currentTimeMillis();
    long cpuMillis = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
    System.out.println("started: " + now + " " + cpuMillis);
    Runtime.getRuntime().halt(0);
  }
}
