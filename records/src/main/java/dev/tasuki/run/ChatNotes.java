package dev.tasuki.run;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;

/** The notes of a run that are about its messages in Slack. */
public final class ChatNotes {
  /** Begins the note that stays after a message could not be sent. */
  public static final String FAILED = "People could not be told in chat: ";

  private static final String BEHIND = "Slack is behind: ";

  private ChatNotes() {}

  /** The run with a first note that says since when Slack has not heard its news. */
  public static RunView behind(RunView view, Instant since) {
    String note =
        BEHIND
            + "it lacks the news since %s. Tasuki keeps trying."
                .formatted(since.truncatedTo(ChronoUnit.SECONDS));
    return view.withNotes(Stream.concat(Stream.of(note), view.notes().stream()).toList());
  }

  public static boolean isBehind(RunView view) {
    return view.notes().stream().anyMatch(note -> note.startsWith(BEHIND));
  }

  public static RunView caughtUp(RunView view) {
    return view.withNotes(view.notes().stream().filter(note -> !note.startsWith(BEHIND)).toList());
  }
}
