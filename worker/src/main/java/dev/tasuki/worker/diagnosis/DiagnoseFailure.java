package dev.tasuki.worker.diagnosis;

/** Ends the command with a message for the user and an exit code. */
final class DiagnoseFailure extends RuntimeException {
  /** What was named is not there, or is no snapshot. */
  static final int WRONG_INPUT = 2;

  /** The cluster, or a part of it, could not be read. */
  static final int NOT_READ = 3;

  private static final long serialVersionUID = 1L;

  private final int code;

  DiagnoseFailure(int code, String message) {
    super(message);
    this.code = code;
  }

  int code() {
    return code;
  }
}
