package dev.tasuki.runs.view;

/**
 * The search attributes by which Temporal finds runs: one list. A namespace on an SQL database
 * holds ten keywords in all, which a team may have filled with its own, but three lists besides.
 */
public enum RunAttribute {
  /**
   * What one may search for, each as {@code name:value}: {@code state} (a {@link RunState}), {@code
   * target}, {@code category}, {@code account}, {@code mode}, {@code severity}, {@code requester},
   * {@code opener}, {@code agent}, {@code environment} and {@code rules}. {@code TasukiTags =
   * "state:held"} finds the runs that are held. The runbook's id is the workflow's type.
   */
  TAGS("TasukiTags", "KeywordList");

  private final String word;
  private final String type;

  RunAttribute(String word, String type) {
    this.word = word;
    this.type = type;
  }

  /** The attribute's name in Temporal. */
  public String word() {
    return word;
  }

  /** Its type, as {@code temporal operator search-attribute create --type} takes it. */
  public String type() {
    return type;
  }
}
