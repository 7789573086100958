package io.cornerstone.testkit.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The directory of a server process, with its data and its output. */
public record ServerFiles(Path directory) {
  public static ServerFiles create(String name) {
    return new ServerFiles(Directories.create("server-" + name + "-"));
  }

  public Path dataDir() {
    return directory.resolve("data");
  }

  public Path outputFile() {
    return directory.resolve("output.log");
  }

  /** Returns the output from byte {@code from} of the file on. */
  public String outputFrom(long from) {
    try {
      byte[] bytes = Files.readAllBytes(outputFile());
      int start = (int) Math.min(from, bytes.length);
      // Programs may print anything; bytes that are not UTF-8 must not hide the rest.
      return new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public long outputSize() {
    try {
      return Files.exists(outputFile()) ? Files.size(outputFile()) : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the last lines of the output. */
  public List<String> tail(int count) {
    List<String> lines = outputFrom(0).lines().toList();
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  public void delete() {
    Directories.delete(directory);
  }
}
