package dev.tasuki.incident;

import dev.tasuki.message.Messages;
import dev.tasuki.message.Sentences;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** One sentence for people about an entry, a notice or an obstacle. It is data, and not escaped. */
public final class IncidentWords {
  private IncidentWords() {}

  public static String entry(IncidentEntry entry, Locale language) {
    Messages texts = Messages.of(IncidentWords.class, language);
    String by =
        entry.by().isEmpty()
            ? "Tasuki"
            : IncidentRecord.runOf(entry.by()).map(run -> run.split(":", -1)[0]).orElse(entry.by());
    String subject =
        entry.kind() == IncidentEntry.Kind.PHASE
            ? texts.text("phase." + entry.subject())
            : entry.subject();
    boolean ofRun = entry.by().isEmpty() || IncidentRecord.runOf(entry.by()).isPresent();
    String key = "entry." + entry.kind().word();
    boolean plain =
        subject.isEmpty()
            && (entry.kind() == IncidentEntry.Kind.COMMAND_TAKEN
                || entry.kind() == IncidentEntry.Kind.FACT);
    return with(
        texts.text(plain ? key + ".plain" : key, by, subject),
        ofRun ? Sentences.in(entry.text(), language) : entry.text());
  }

  /** It begins with the incident, and with TRAINING in a drill; times are in the given zone. */
  public static String notice(
      IncidentView view, IncidentNotice notice, Locale language, ZoneId zone) {
    Messages texts = Messages.of(IncidentWords.class, language);
    String due =
        notice
            .due()
            .map(
                DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH).withZone(zone)
                    ::format)
            .orElse("");
    String what =
        notice
            .entry()
            .map(entry -> entry(entry, language))
            .orElseGet(
                () ->
                    with(
                        texts.text(
                            "notice." + notice.kind().word(),
                            view.opening().title(),
                            notice.subject(),
                            due,
                            view.id()),
                        notice.text()));
    return (view.opening().drill() ? texts.text("training") + " " : "")
        + view.id()
        + " "
        + view.severity()
        + ": "
        + what;
  }

  public static String obstacle(IncidentView.Obstacle obstacle, Locale language) {
    return with(
        Messages.of(IncidentWords.class, language)
            .text("obstacle." + obstacle.cause().word(), obstacle.id(), obstacle.run()),
        Sentences.in(obstacle.text(), language));
  }

  public static String phase(IncidentPhase phase, Locale language) {
    return Messages.of(IncidentWords.class, language).text("phase." + phase.word());
  }

  private static String with(String sentence, String text) {
    return text.isEmpty() ? sentence : sentence + ": " + text;
  }
}
