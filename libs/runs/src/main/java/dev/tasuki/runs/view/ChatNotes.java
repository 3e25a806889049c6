package dev.tasuki.runs.view;

import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;

/** The notes of a run that are about its messages in Slack. */
public final class ChatNotes {
  private ChatNotes() {}

  /** The note that stays after a message could not be sent. */
  public static Text failed(Text why) {
    return Text.of("run.chat", why);
  }

  public static boolean isFailure(Text note) {
    return note.argumentOf("run.chat", 0).isPresent();
  }

  /** The run with a first note that says since when Slack has not heard from it. */
  public static RunView behind(RunView view, Instant since) {
    Text note = Text.of("slack.behind", since.truncatedTo(ChronoUnit.SECONDS));
    return view.withNotes(
        Stream.concat(Stream.of(note), view.progress().noteTexts().stream()).toList());
  }

  public static boolean isBehind(RunView view) {
    return view.progress().noteTexts().stream().anyMatch(ChatNotes::saysBehind);
  }

  public static RunView caughtUp(RunView view) {
    return view.withNotes(
        view.progress().noteTexts().stream().filter(note -> !saysBehind(note)).toList());
  }

  private static boolean saysBehind(Text note) {
    return note.argumentOf("slack.behind", 0).isPresent();
  }
}
