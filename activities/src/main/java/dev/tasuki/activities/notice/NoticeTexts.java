package dev.tasuki.activities.notice;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The words of a notice outside Slack. Others may read a pager, hear a voicemail or open a mailbox,
 * so of a restricted incident they say only where to look.
 */
record NoticeTexts(ZoneId zone, ConsoleLinks console) {
  static NoticeTexts of(TasukiConfiguration configuration) {
    return new NoticeTexts(configuration.zone(), ConsoleLinks.of(configuration));
  }

  /** The incident's page, which asks who opens it; empty while the console is off. */
  Optional<String> link(IncidentDelivery delivery) {
    return console.incident(delivery.view().id());
  }

  String open(Locale language) {
    return Text.of("notices.incident.open").in(language);
  }

  /** For a chat in which nobody can be mentioned or press a button, below the subject. */
  List<String> posted(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    IncidentNotice notice = delivery.notice();
    String to = String.join(", ", notice.to());
    return switch (notice.kind()) {
      case CALL, CALL_TO_COMMAND ->
          List.of(
              Text.of("notices.incident.posted." + notice.kind().word(), to, view.id())
                  .in(language),
              notice.text());
      case LOGGED ->
          notice.entry().stream()
              .flatMap(entry -> IncidentWords.entry(entry, view.runs(), language).lines())
              .toList();
      default ->
          List.of(line(delivery, language), Text.of("notices.incident.posted.to", to).in(language));
    };
  }

  String line(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return restricted(view)
        ? said(view, language, "notices.incident.restricted")
        : IncidentWords.notice(view, delivery.notice(), language, zone);
  }

  /** Without a command line, which nobody can take down by ear. */
  String spoken(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return said(
        view,
        language,
        restricted(view) ? "notices.incident.restricted" : "notices.incident.spoken");
  }

  String subject(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return said(
        view,
        language,
        restricted(view) ? "notices.incident.restricted" : "notices.incident.subject");
  }

  /** The notice, and how the incident stands. */
  String body(IncidentDelivery delivery, Locale language) {
    List<String> lines = new ArrayList<>(List.of(line(delivery, language)));
    link(delivery).ifPresent(address -> lines.addAll(List.of("", open(language) + ": " + address)));
    if (!restricted(delivery.view())) {
      for (IncidentText.Section section :
          IncidentText.of(delivery.view(), delivery.notice().at(), language, zone).sections()) {
        lines.add("");
        lines.add(section.heading());
        lines.addAll(section.lines());
      }
    }
    return String.join("\n", lines);
  }

  private static String said(IncidentView view, Locale language, String key) {
    String text =
        Text.of(key, view.id(), view.severity().word(), ShortText.of(view.opening().title(), 150))
            .in(language);
    return view.opening().drill() ? Text.of("notices.incident.training", text).in(language) : text;
  }

  private static boolean restricted(IncidentView view) {
    return !view.opening().restrictedTo().isEmpty();
  }
}
