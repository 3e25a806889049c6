package dev.tasuki.activities.git;

import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.catalogue.masking.CredentialNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the place of each value from keys and indentation, in a text that cannot be parsed as YAML:
 * a template of Helm, a file of variables, or the configuration of a program.
 */
final class LinePlaces {
  private static final int DEEPEST = 40;
  private static final Pattern LINE =
      Pattern.compile(
          "(?md)^(?<indent>[ \\t]*+(?<dash>- ++)?+)(?=\\S)"
              + "(?:(?:export )?[\"']?(?<key>[-\\w./]{1,200}+)[\"']?[ \\t]*+"
              + "(?::(?![^\\s\"'])|=(?= *+[^=\\s]))[ \\t]*+)?(?<value>.*)");

  /** An expression without a literal only says where the value comes from. */
  private static final Pattern EXPRESSION = Pattern.compile("\"?\\{\\{[^\"'`{}]*+}}\"?");

  private static final Pattern SECRET = Pattern.compile("kind\"?: *[\"']?Secret\\b");

  /**
   * A key above the current line.
   *
   * @param hiddenText whether deeper lines continue a hidden value, and so have no keys
   */
  private record OpenKey(int indent, FieldPlace place, boolean hiddenText) {}

  private final HiddenParts hidden;
  private final Deque<OpenKey> open = new ArrayDeque<>();
  private String previous = "";

  private LinePlaces(HiddenParts hidden, FieldPlace place) {
    this.hidden = hidden;
    open.push(new OpenKey(-1, place, false));
  }

  static void read(HiddenParts hidden, FieldPlace place, int start, int end) {
    boolean secret = SECRET.matcher(hidden.text()).region(start, end).find();
    LinePlaces places = new LinePlaces(hidden, secret ? FieldPlace.SECRET : place);
    Matcher line = LINE.matcher(hidden.text()).region(start, end);
    while (line.find()) {
      places.add(line);
    }
  }

  private void add(Matcher line) {
    String key = line.group("key");
    String value = line.group("value").stripTrailing();
    int indent = line.group("indent").length();
    // The indentation of a comment or of a template's directive means nothing.
    boolean aside = key == null && (value.startsWith("{{") || value.startsWith("#"));
    while (!aside && open.element().indent() >= indent) {
      open.pop();
    }
    if (open.element().hiddenText() || open.size() > DEEPEST) {
      hidden.hide(line.end("indent"), line.end());
      return;
    }
    FieldPlace place = placeOf(line, value);
    if (key != null) {
      open.push(new OpenKey(indent, place, !value.matches("[{\\[]?") && place.hidesAnyText()));
    }
    if (!EXPRESSION.matcher(value).matches()) {
      hidden.addValue(place, value, line.start("value"), line.start("value") + value.length());
    }
    previous = value.replaceAll("[\"']", "");
  }

  private FieldPlace placeOf(Matcher line, String value) {
    FieldPlace above = open.element().place();
    String key = line.group("key");
    if (key == null) {
      boolean directive =
          value.contains(" ") && CredentialNames.holdsCredential(value.split(" ", 2)[0]);
      return directive ? FieldPlace.SECRET : above.entry(previous, value);
    }
    if (key.equals("value")) {
      // The list that it belongs to may begin in another template.
      return FieldPlace.SECRET;
    }
    return (line.group("dash") == null ? above : above.below("")).below(key);
  }
}
