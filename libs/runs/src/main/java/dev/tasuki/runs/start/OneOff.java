package dev.tasuki.runs.start;

/** The names by which every process recognises a one-off run from its signed definition. */
public final class OneOff {
  /** The id of every such definition. No file can have it, because it is not in kebab-case. */
  public static final String ID = "one_off";

  /** The step whose gate covers all the others. */
  public static final String GATE = "oneOff";

  /** The name of that step if break-glass may pass its gate. */
  public static final String BREAKABLE_GATE = "oneOffOrBreakGlass";

  private OneOff() {}

  public static boolean is(String runbook) {
    return runbook.equals(ID);
  }
}
