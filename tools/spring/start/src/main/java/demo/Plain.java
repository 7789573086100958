package demo;

import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A web application that ends as soon as it has started, and prints the time and its cost. */
@SpringBootApplication
public class Plain {
  public static void main(String[] arguments) {
    var context = SpringApplication.run(Plain.class, arguments);
    if ("connect".equals(System.getProperty("demo.use"))
        && context.containsBean("cornerstoneCoordinator")) {
      context.getBean("cornerstoneCoordinator");
    }
    long now = System.currentTimeMillis();
    long cpuMillis = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
    long allMillis = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    System.out.println("started: " + now + " " + cpuMillis + " " + allMillis);
    Runtime.getRuntime().halt(0);
  }
}
