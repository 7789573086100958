package io.cornerstone.recipes.internal.shared;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ProcessFacts;
import io.cornerstone.recipes.internal.layout.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/**
 * What this process knows about itself without asking a name server, which can take seconds. For a
 * simulated client it is the simulated process, so that a seed repeats on every machine.
 */
public final class ThisProcess {
  private static final ProcessFacts REAL =
      new ProcessFacts(
          program(System.getProperty("sun.java.command", "")),
          host(System.getenv(), Path.of("/proc/sys/kernel/hostname"), Path.of("/bin/hostname")),
          ProcessHandle.current().pid(),
          ProcessHandle.current().info().startInstant().orElseGet(InstantSource.system()::instant));

  private ThisProcess() {}

  private static ProcessFacts of(Client client) {
    return Environment.of(client).simulatedProcess().orElse(REAL);
  }

  /**
   * @param application empty for the name of the main class or jar
   */
  public static Identity identity(Client client, String application, String instance) {
    ProcessFacts process = of(client);
    return new Identity(
        application.isEmpty() ? process.program() : application,
        instance,
        process.host(),
        process.id(),
        process.started());
  }

  /** The name of an instance that was given none, before its client is known. */
  public static String name() {
    return name(REAL);
  }

  /** Returns a name that the user has chosen, or else the name of the client's process. */
  public static String instanceName(Client client, String configured) {
    return configured.equals(name()) ? name(of(client)) : configured;
  }

  private static String name(ProcessFacts process) {
    return "process " + process.id() + (process.host().isEmpty() ? "" : " on " + process.host());
  }

  /** Whether some process could have this {@link #name}. */
  public static boolean isDefaultName(String instance) {
    return instance.matches("process [0-9]+( on .*)?");
  }

  static String host(Map<String, String> environment, Path kernelFile, Path program) {
    String named =
        environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", ""));
    try {
      return named.isEmpty() ? Files.readString(kernelFile).strip() : named;
    } catch (IOException e) {
      return outputOf(program); // Only Linux has the file.
    }
  }

  /** The JDK cannot tell the name of a Mac without looking up its address. */
  private static String outputOf(Path program) {
    try (InputStream output = new ProcessBuilder(program.toString()).start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException | SecurityException e) {
      return "";
    }
  }

  /** The main class or jar of a command, and never an argument: those can be secret. */
  static String program(String command) {
    String first = command.split(" ", 2)[0];
    String file = first.substring(Math.max(first.lastIndexOf('/'), first.lastIndexOf('\\')) + 1);
    String name = file.replaceFirst("\\.(jar|war|java)$", "");
    return name.equals(file) ? name.substring(name.lastIndexOf('.') + 1) : name;
  }
}
