package dev.tasuki.activities.git;

import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.catalogue.answer.Masks;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The characters of one file that must not be shown. */
final class HiddenParts {
  private static final Pattern ASSIGNMENT =
      Pattern.compile("[\"']?(?<name>[-\\w.]{1,100})=(?=[^=\"'])");

  /** Variables within one text, such as a shell command or a patch on one line. */
  private static final Pattern INLINE =
      Pattern.compile(
          "(?:(?<![\\w:-])[A-Z][A-Z0-9_]++(?:=|\\\\?[\"']?:(?=[ \"'\\\\]))"
              + "|(?:value|[eE]nv\\w{0,12}|[dD]ata)\\\\?[\"']?:(?=[ \"'\\\\{\\[])) *+");

  private final String text;
  private final BitSet inDifferences = new BitSet();
  private final BitSet inFindings = new BitSet();

  HiddenParts(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  void hide(int start, int end) {
    inDifferences.set(start, end);
    inFindings.set(start, end);
  }

  /** Hides the value in this range as far as its place demands. */
  void addValue(FieldPlace place, String value, int start, int end) {
    Matcher assignment = ASSIGNMENT.matcher(text).region(start, end);
    if (place.isEntry() && assignment.lookingAt()) {
      addValue(
          place.assignment(assignment.group("name")),
          value.substring(value.indexOf('=') + 1),
          assignment.end(),
          end);
      return;
    }
    switch (place.visibility(value)) {
      case NOWHERE -> hide(start, end);
      case IN_FINDINGS -> inDifferences.set(start, end);
      case EVERYWHERE -> {
        Matcher inline = INLINE.matcher(text).region(start, end);
        if (inline.find()) {
          hide(inline.end(), end);
        }
      }
    }
  }

  boolean isHiddenInFindings(int start, int end) {
    return !inFindings.get(start, end).isEmpty();
  }

  /** The range, with one mark for each hidden part. */
  String masked(int start, int end) {
    StringBuilder shown = new StringBuilder();
    for (int at = start; at < end; at++) {
      if (!inDifferences.get(at)) {
        shown.append(text.charAt(at));
      } else if (at == start || !inDifferences.get(at - 1)) {
        shown.append(Masks.MARK);
      }
    }
    return shown.toString();
  }
}
