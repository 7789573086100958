package io.cornerstone.it.process;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.version.Program;
import java.util.concurrent.TimeUnit;

/** A member in this JVM that acts as a program of version 99, whose new command is a compaction. */
record LaterMember(ServerRun run) implements AutoCloseable {
  static final Program PROGRAM = new Program(99, kind -> kind == CommandKind.COMPACT ? 99 : 1);

  static LaterMember start(ServerConfig config) {
    return new LaterMember(
        ServerRun.start(
            config,
            new ServerSeams() {
              @Override
              public Program program() {
                return PROGRAM;
              }
            }));
  }

  /** Returns the client URL once the member is ready. */
  String url() {
    run.ready().orTimeout(1, TimeUnit.MINUTES).join();
    return run.clientUrls().get(0).toString();
  }

  @Override
  public void close() {
    run.close();
  }
}
