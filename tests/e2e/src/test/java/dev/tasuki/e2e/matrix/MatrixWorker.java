package dev.tasuki.e2e.matrix;

import dev.tasuki.worker.WorkerApplication;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** The worker, with handlers for the ledger. */
public final class MatrixWorker {
  /** The system property with the ledger's address. */
  static final String LEDGER = "matrix.ledger";

  /** The system property with a folder of classes that replace the worker's own. */
  static final String BUILD = "matrix.build";

  private MatrixWorker() {}

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    String build = System.getProperty(BUILD, "");
    if (!build.isEmpty()) {
      defineClasses(Path.of(build));
    }
    String ledger = System.getProperty(LEDGER, "");
    WorkerApplication.serve(
        arguments,
        Stream.concat(
                Stream.of(new ReadOnlyHandler(ledger)),
                Arrays.stream(LedgerAction.values())
                    .flatMap(kind ->
                        Stream.of(
                            new LedgerHandler(ledger, kind, false),
                            new LedgerHandler(ledger, kind, true))))
            .toList());
  }

  /** With the folder at the front of its class path, the JVM would not use its class archive. */
  private static void defineClasses(Path build) throws IOException, ReflectiveOperationException {
    try (Stream<Path> files = Files.walk(build)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path info = build.relativize(file).resolveSibling("package-info");
        Class<?> neighbour = Class.forName(info.toString().replace('/', '.'));
        var _ =
            MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
                .defineClass(Files.readAllBytes(file));
      }
    }
  }
}
