package io.cornerstone.testkit.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HostSystemTest {
  @Test
  void findsAnExeOnTheSearchPathOfWindows() throws IOException {
    try (FileSystem files = Jimfs.newFileSystem(Configuration.windows())) {
      create(files.getPath("C:\\scripts\\etcd"));
      Path etcd = create(files.getPath("C:\\Program Files\\etcd\\etcd.exe"));
      String path = "C:\\scripts;;C:\\not|valid;\"C:\\Program Files\\etcd\"";

      assertThat(HostSystem.WINDOWS.find("etcd", path, files)).contains(etcd);
      assertThat(HostSystem.WINDOWS.find("etcdctl", path, files)).isEmpty();
    }
  }

  @Test
  void findsTheFirstFileOnTheSearchPathOfUnix() throws IOException {
    try (FileSystem files = Jimfs.newFileSystem(Configuration.unix())) {
      Files.createDirectories(files.getPath("/opt/etcd"));
      create(files.getPath("etcd"));
      create(files.getPath("/usr/bin/etcd"));
      Path first = create(files.getPath("/bin/etcd"));

      assertThat(HostSystem.UNIX.find("etcd", ":/opt:/bin:/usr/bin", files)).contains(first);
    }
  }

  private static Path create(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return Files.createFile(file);
  }
}
