package dev.tasuki.slack.run;

/** The names of buttons on the messages of a run. Old messages keep them: never rename one. */
public final class RunButtons {
  /** Its value is the id of the run, as for the next five. */
  public static final String DETAILS = "tasuki.details";

  public static final String PAUSE = "tasuki.pause";
  public static final String RESUME = "tasuki.resume";
  public static final String STOP = "tasuki.stop";
  public static final String EXECUTE = "tasuki.execute";
  public static final String RERUN = "tasuki.rerun";

  /** Its value is the id of an ended run, whose inputs are to be used again. */
  public static final String AGAIN = "tasuki.again";

  /** Its value is the id of a one-off run, whose target and reason the next one takes. */
  public static final String NEXT_COMMAND = "tasuki.next-command";

  /** These two carry the id of a standing approval. */
  public static final String SHOW_STANDING = "tasuki.standing";

  public static final String REVOKE_STANDING = "tasuki.standing-revoke";

  /** Its value is a {@link StepReference}, as for {@link #way}. */
  public static final String ANSWER = "tasuki.answer";

  /** Its value is a {@link FixReference}. */
  public static final String FIX = "tasuki.fix";

  private RunButtons() {}

  /** The button name of an option for a held step, such as {@code retry}. */
  public static String way(String word) {
    return "tasuki.way." + word;
  }
}
