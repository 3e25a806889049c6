package dev.tasuki.sandbox.process;

import dev.tasuki.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** A real PostgreSQL whose one user, {@code probe}, may do everything. */
public final class PostgresServer {
  /** PostgreSQL refuses to run as root, and nobody else can read root's tools cache. */
  private static final String START =
      """
      set -e
      cd "$1"
      cp -RP "$2" tool
      export LD_LIBRARY_PATH="$1/tool/lib"
      tls=
      if [ -f tls.key ]; then
        chmod 600 tls.key
        tls="-l -c ssl_cert_file=../tls.crt -c ssl_key_file=../tls.key"
      fi
      as=
      if [ "$(id -u)" = 0 ]; then
        chown -hR 65534 .
        as="setpriv --reuid=65534 --regid=65534 --clear-groups"
      fi
      $as tool/bin/initdb -D data -U probe --pwfile password -A scram-sha-256 -E UTF8 --no-locale --no-sync
      echo "$4" | $as tool/bin/postgres --single -D data -F postgres
      exec $as tool/bin/postgres -D data -h 127.0.0.1 -p "$3" -k '' -F -c jit=off $tls
      """;

  private PostgresServer() {}

  /**
   * Starts it and waits until it serves.
   *
   * @param folder of its own, whose parents every user may enter. With {@code tls.key} and {@code
   *     tls.crt} in it, it speaks TLS
   * @param sql one line that is run first
   */
  public static ChildProcess start(Path tool, Path folder, int port, String password, String sql)
      throws IOException {
    Files.writeString(folder.resolve("password"), password);
    Path log = folder.resolve("log");
    List<String> command =
        List.of(
            "sh",
            "-c",
            START,
            "sh",
            folder.toString(),
            tool.toString(),
            Integer.toString(port),
            sql);
    return ChildProcess.start(new ChildProcess.Launch("postgres", command, new TreeMap<>(), log))
        .awaitReady(Duration.ofMinutes(3), () -> serves(log));
  }

  private static boolean serves(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1)
          .contains("ready to accept connections");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
