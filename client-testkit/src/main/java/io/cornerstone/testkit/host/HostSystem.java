package io.cornerstone.testkit.host;

import java.io.File;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** How the operating system finds programs, and whether its processes take signals. */
public enum HostSystem {
  UNIX,
  WINDOWS;

  public static final HostSystem CURRENT = File.separatorChar == '\\' ? WINDOWS : UNIX;

  /** Without signals, a process can neither be suspended nor be asked to end. */
  public boolean hasSignals() {
    return this == UNIX;
  }

  /** Returns a command that sends a signal. Small images lack the program, but have a shell. */
  public List<String> signalCommand(String signal, long pid) {
    if (!hasSignals()) {
      throw new UnsupportedOperationException("Windows cannot send SIG" + signal + " to a process");
    }
    return List.of("/bin/sh", "-c", "kill -s " + signal + " " + pid);
  }

  /** Returns the first executable file with this name on the {@code PATH}. */
  public Optional<Path> onPath(String name) {
    return Optional.ofNullable(System.getenv("PATH"))
        .flatMap(path -> find(name, path, FileSystems.getDefault()));
  }

  Optional<Path> find(String name, String searchPath, FileSystem files) {
    for (String entry : searchPath.split(this == WINDOWS ? ";" : ":", -1)) {
      String directory = this == WINDOWS ? entry.replace("\"", "") : entry;
      try {
        Path candidate = files.getPath(directory).resolve(this == WINDOWS ? name + ".exe" : name);
        if (!directory.isEmpty()
            && Files.isRegularFile(candidate)
            && Files.isExecutable(candidate)) {
          return Optional.of(candidate);
        }
      } catch (InvalidPathException e) {
        // The system skips such entries too.
      }
    }
    return Optional.empty();
  }
}
