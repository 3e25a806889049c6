package dev.tasuki.runs.file;

/**
 * Somebody who may use a file.
 *
 * @param kind stored, so never renamed
 */
public record FileHolder(String kind, String name) {
  static final String GIVEN = "given";

  /** The user or API client who has uploaded it. */
  public static FileHolder uploader(String person) {
    return new FileHolder("uploaded", person);
  }

  /** The run that was started with it, and its children. Its first run id is not known yet. */
  public static FileHolder startedWith(String rootRun) {
    return new FileHolder(GIVEN, rootRun);
  }

  /** The run in which, or in whose child, a script has returned it. */
  public static FileHolder returnedIn(String rootRun, String firstRunId) {
    return new FileHolder("returned", rootRun + "\n" + firstRunId);
  }
}
