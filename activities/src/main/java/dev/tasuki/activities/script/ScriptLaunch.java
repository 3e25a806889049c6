package dev.tasuki.activities.script;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A script with all that it needs to start.
 *
 * @param interpreter the command and its arguments, to which the script's file is appended
 * @param secrets variables whose values must not appear in a command line, specification or log
 * @param timeLimit after which the place itself stops the script, in case no worker comes back
 * @param files by the variable that gets the file's path
 */
public record ScriptLaunch(
    List<String> interpreter,
    String text,
    Map<String, String> variables,
    Map<String, String> secrets,
    Duration timeLimit,
    Map<String, CarriedFile> files,
    Role role,
    Erasure erasure) {
  /** What the place does for a script besides running it. */
  public enum Role {
    PLAIN,

    /** It keeps the standard output as {@link ReturnedFile#STDOUT}. */
    PREVIEW,

    /**
     * Unless the script exits with 0, it counts as running while any process that it started is
     * left, in whichever session. The next attempt must not overlap with such a process.
     */
    PREVIEWED_CHANGE
  }

  /** When the place deletes the script's files by itself, in case no worker cleans up. */
  public enum Erasure {
    /** None of them is secret. */
    NEVER,

    AT_THE_END,

    /** The script may return a file, so a worker first gets time to fetch it. */
    AFTER_A_WAIT
  }

  /** Among the files, this is the archive of the folder in which the script starts. */
  public static final String FOLDER = "TASUKI_FOLDER";

  public ScriptLaunch {
    interpreter = List.copyOf(interpreter);
    variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
    secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /** A script without files. */
  public ScriptLaunch(
      List<String> interpreter,
      String text,
      Map<String, String> variables,
      Map<String, String> secrets,
      Duration timeLimit) {
    this(interpreter, text, variables, secrets, timeLimit, Map.of(), Role.PLAIN, Erasure.NEVER);
  }

  @Override
  public String toString() {
    return "script for " + interpreter + " with the secrets " + secrets.keySet();
  }
}
