package dev.tasuki.sdk.testing;

/**
 * One thing that goes wrong in a call of an action.
 *
 * @param position counts the points that the call passes, from 0
 * @param point such as {@code PUT /flags/checkout}
 */
record Interruption(int position, String point, Kind kind) {
  enum Kind {
    KILLED_BEFORE("the worker dies before "),
    KILLED_AFTER("the worker dies after "),
    STOPPED("the run stops the attempt at "),
    REQUEST_LOST("the target never receives "),
    ANSWER_LOST("the answer is lost after "),
    LATE("the client times out, and later the target receives "),
    ERROR_BEFORE("a gateway answers 503 instead of passing on "),
    ERROR_AFTER("a gateway answers 504 after passing on ");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }
  }

  @Override
  public String toString() {
    return kind.phrase + point + " (point " + (position + 1) + ")";
  }
}
