package dev.tasuki.activities.notice;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.ShortText;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The words of a notice outside Slack. Others may read a pager, hear a voicemail or open a mailbox,
 * so of a restricted incident they say only where to look.
 */
record NoticeTexts(ZoneId zone) {
  String line(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return restricted(view)
        ? said(view, language, "restricted")
        : IncidentWords.notice(view, delivery.notice(), language, zone);
  }

  /** Without a command line, which nobody can take down by ear. */
  String spoken(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return said(view, language, restricted(view) ? "restricted" : "spoken");
  }

  String subject(IncidentDelivery delivery, Locale language) {
    IncidentView view = delivery.view();
    return said(view, language, restricted(view) ? "restricted" : "subject");
  }

  /** The notice, and how the incident stands. */
  String body(IncidentDelivery delivery, Locale language) {
    List<String> lines = new ArrayList<>(List.of(line(delivery, language)));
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
    Messages texts = Messages.of(NoticeTexts.class, language);
    String text =
        texts.text(
            key, view.id(), view.severity().word(), ShortText.of(view.opening().title(), 150));
    return view.opening().drill() ? texts.text("training", text) : text;
  }

  private static boolean restricted(IncidentView view) {
    return !view.opening().restrictedTo().isEmpty();
  }
}
