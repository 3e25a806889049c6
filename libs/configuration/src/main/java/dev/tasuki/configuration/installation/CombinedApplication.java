package dev.tasuki.configuration.installation;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/**
 * A starter and a worker in one JVM, for {@code tasuki server} and {@code tasuki run}. There, both
 * have the same user and the same files, so two processes would protect nothing. They share their
 * classes, and otherwise reach each other as they always do.
 */
public final class CombinedApplication {
  private CombinedApplication() {}

  /** Both get the same arguments. If either cannot start, the process ends with its exit code. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    InternalErrors.exitOnUncaught(System.err);
    // Logback would complain that it finds two files. The worker's is the first.
    System.getProperties()
        .putIfAbsent(
            "logback.configurationFile",
            String.valueOf(ClassLoader.getSystemResource("logback.xml")));
    // The starter comes first, since the worker sends it the alerts that it polls.
    Runnable whenListening =
        () -> Thread.ofPlatform().name("worker").start(() -> startWorker(arguments));
    Class.forName(Program.STARTER.mainClass())
        .getMethod("main", String[].class, Runnable.class)
        .invoke(null, arguments, whenListening);
  }

  private static void startWorker(String[] arguments) {
    InternalErrors.exitOnUncaught(System.err);
    try {
      Class.forName(Program.WORKER.mainClass())
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments);
    } catch (ReflectiveOperationException e) {
      System.exit(
          InternalErrors.report(
              e, System.getenv(), new PrintWriter(System.err, true, StandardCharsets.UTF_8)));
    }
    ClassArchive.confirm();
    HeapTrimmer.begin();
  }
}
