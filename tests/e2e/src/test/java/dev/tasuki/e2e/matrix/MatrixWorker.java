package dev.tasuki.e2e.matrix;

import dev.tasuki.worker.MoreHands;
import dev.tasuki.worker.WorkerApplication;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The worker, with handlers for the ledger; first argument: its address, the rest: the worker's.
 */
public final class MatrixWorker {
  private MatrixWorker() {}

  public static void main(String[] arguments) {
    WorkerApplication.main(
        Arrays.copyOfRange(arguments, 1, arguments.length),
        new MoreHands(
            Stream.concat(
                    Stream.of(new ReadOnlyHandler(arguments[0])),
                    Arrays.stream(LedgerAction.values())
                        .flatMap(
                            kind ->
                                Stream.of(
                                    new LedgerHandler(arguments[0], kind, false),
                                    new LedgerHandler(arguments[0], kind, true))))
                .toList()));
  }
}
