package dev.tasuki.starter.slack.dialog;

import dev.tasuki.starter.text.PastedText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What follows {@code /runbook do}. Options come first. The rest belongs to the shell, and is not
 * split into words.
 */
record TypedProposal(Map<String, String> options, PastedText commands) {
  private static final Set<String> NAMES = Set.of("target", "reason", "runner", "host", "incident");
  private static final Pattern OPTION =
      Pattern.compile("[\\s\\p{Z}]*+(?:--|—|–)([A-Za-z]{1,20})(?:=|\\h*+)");
  private static final Pattern VALUE =
      Pattern.compile(
          "[\"“”＂][^\"“”＂]*+[\"“”＂]|['‘’][^'‘’]*+['‘’]|「[^」]*+」|([^\\s\\p{Z}\"“”＂'‘’「—–-][^\\s\\p{Z}]*+)");

  /** Reads the whole text of the slash command, as Slack sends it. */
  static TypedProposal parse(String markup) {
    PastedText decoded = PastedText.ofSlackMarkup(markup);
    String[] line = IncidentDialog.firstWord(decoded.text());
    String rest = line.length > 1 ? line[1] : "";
    Map<String, String> options = new HashMap<>();
    for (Matcher option = OPTION.matcher(rest); option.lookingAt(); option.reset(rest)) {
      String name = option.group(1).toLowerCase(Locale.ROOT);
      if (!NAMES.contains(name)) {
        throw Declined.usage("dialog.typed.option", "do", name);
      }
      Matcher value = VALUE.matcher(rest).region(option.end(), rest.length());
      if (!value.lookingAt()) {
        throw Declined.usage("dialog.typed.value", name);
      }
      int quote = value.group(1) == null ? 1 : 0;
      if (options.put(name, rest.substring(value.start() + quote, value.end() - quote)) != null) {
        throw Declined.usage("dialog.typed.twice", name);
      }
      rest = rest.substring(value.end());
    }
    return new TypedProposal(options, new PastedText(rest.stripLeading(), decoded.doubts()));
  }
}
