package dev.tasuki.runs.view;

import dev.tasuki.values.message.Sentences;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives keys to the texts of a view that an earlier release wrote in English only. This is the one
 * place that reads the words of a run's texts, and they are the words of those releases. A text
 * that has a key is returned as it is.
 */
public final class EarlierViews {
  /** The last command counts: the reason in front of it is whatever somebody typed. */
  private static final Pattern RESUME =
      Pattern.compile(
          "(.*)\\. To go on: (tasuki resume (?:--all|--target \\S+|[^\\s-]\\S*?))(\\. .*)?",
          Pattern.DOTALL);

  private static final Pattern FIELD = Pattern.compile("field (\\S+) .*");

  private EarlierViews() {}

  /** Sentences, each perhaps behind the path of a step. */
  public static Text wrong(Text wrong) {
    return wrong.isUnkeyed()
        ? Text.join(
            " · ",
            Arrays.stream(wrong.english().split(" · ", -1)).map(EarlierViews::behindPath).toList())
        : wrong;
  }

  private static Text behindPath(String part) {
    int end = part.indexOf(": ");
    return end < 0 || (part.indexOf(' ') < end && Sentences.knows(part))
        ? Text.unkeyed(part)
        : Text.join(": ", part.substring(0, end), Text.unkeyed(part.substring(end + 2)));
  }

  public static Text now(RunState state, Text now) {
    return after(state.word() + ": ", now)
        .map(rest ->
            state == RunState.PAUSED
                ? Text.of("paused.now", pause(rest))
                : Text.of("now.ended", state.word(), Text.unkeyed(rest)))
        .map(keyed -> Text.beside(now.english(), keyed))
        .orElse(now);
  }

  private static Text pause(String english) {
    Matcher pause = RESUME.matcher(english);
    if (!pause.matches()) {
      return Text.unkeyed(english);
    }
    Text paused = Text.of("pause.how-to-resume", Text.unkeyed(pause.group(1)), pause.group(2));
    return pause.group(3) == null ? paused : Text.of("pause.undo-follows", paused);
  }

  public static Text note(Text note) {
    return after("People could not be told in chat: ", note)
        .map(why -> ChatNotes.failed(Text.unkeyed(why)))
        .or(() ->
            after("Slack is behind: it lacks the news since ", note)
                .map(rest ->
                    Text.of(
                        "slack.behind", Text.unkeyed(rest.replace(". Tasuki keeps trying.", "")))))
        .map(keyed -> Text.beside(note.english(), keyed))
        .orElse(note);
  }

  public static Text undo(Text undo) {
    return after("none: ", undo)
        .map(why -> Text.of("undo.none-because", why))
        .or(() ->
            after("not needed: ", undo).map(why -> Text.of("undo.not-needed", Text.unkeyed(why))))
        .or(() -> after("none", undo).filter(String::isEmpty).map(_ -> Text.of("value.none")))
        .orElse(undo);
  }

  /** The differences of a stale approval, and the wrong fields of a form. */
  public static Text refusal(Text refusal) {
    if (!refusal.isUnkeyed()) {
      return refusal;
    }
    List<Text> lines = RefusalLines.of(refusal).stream().map(EarlierViews::refusalLine).toList();
    return lines.stream().allMatch(Text::isUnkeyed)
        ? refusal
        : Text.beside(refusal.english(), Text.join("\n", lines));
  }

  private static Text refusalLine(Text line) {
    Matcher field = FIELD.matcher(line.english());
    return field.matches()
        ? RefusalLines.aboutField(field.group(1), line)
        : after("was: ", line)
            .map(value -> Text.of("difference.was", value))
            .or(() -> after("is: ", line).map(value -> Text.of("difference.is", value)))
            .orElse(line);
  }

  /** How a run ended, with its state in front. */
  public static String ending(String state, Text now) {
    if (!now.isUnkeyed() || now.english().startsWith(state)) {
      return now.english();
    }
    return now.isEmpty() ? state : state + ": " + now;
  }

  /** How a run ended, without its state in front. */
  public static Text result(String state, Text now) {
    return now.argumentOf("now.ended", 1)
        .or(() -> after(state + ": ", now).map(Text::unkeyed))
        .orElse(now);
  }

  /** What follows those words in a text that has no key; empty if it begins otherwise. */
  public static Optional<String> after(String beginning, Text text) {
    return text.isUnkeyed() && text.english().startsWith(beginning)
        ? Optional.of(text.english().substring(beginning.length()))
        : Optional.empty();
  }
}
