package dev.tasuki.activities.webhook;

import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.FormCard;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.asked.PreviewCard;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out what a run waits for as the lines of a {@link WebhookNotice}. */
record AskedNotice(RunView view, Locale language, ZoneId zone) {
  /**
   * The changes take the lines that are left, and the riskiest have room first.
   *
   * @param why the lines that say what is wrong
   */
  List<String> of(OpenApproval request, List<String> why) {
    ApprovalCard card = ApprovalCard.of(view, request, language, this::local);
    List<String> lines = new ArrayList<>(List.of(card.headline()));
    card.previews().losses().ifPresent(losses -> lines.add("⚠ " + losses.plain()));
    if (!card.explanation().isEmpty()) {
      lines.add(String.join(" ", card.explanation()));
    }
    lines.addAll(rows(card, CardRow.Place.WARNING));
    for (PreviewCard preview : card.previews().cards().stream().limit(1).toList()) {
      String command = "tasuki show " + view.id() + " --preview";
      lines.add(text("asked.preview.elsewhere", command) + " · " + preview.plain());
    }
    List<String> last = new ArrayList<>();
    why.stream().filter(line -> !line.isBlank()).forEach(last::add);
    last.addAll(rows(card, CardRow.Place.SUBJECT, CardRow.Place.DECISION));
    last.add(
        Stream.concat(
                Stream.of(text("notices.webhook.command", view.id())),
                rows(card, CardRow.Place.DETAIL).stream())
            .collect(Collectors.joining(" · ")));
    lines.addAll(changes(card, WebhookNotice.MOST_LINES - lines.size() - last.size()));
    lines.addAll(last);
    return lines;
  }

  List<String> of(OpenForm form) {
    FormCard card = FormCard.of(form, language, this::local);
    return withRows(card.headline(), card);
  }

  List<String> of(HeldStep held) {
    HeldCard card = HeldCard.of(view, held, language, this::local);
    return withRows(card.headline() + ": " + card.why(), card);
  }

  private List<String> changes(ApprovalCard card, int room) {
    if (card.changes().isEmpty()) {
      return List.of(card.lead());
    }
    if (card.changes().size() <= room) {
      return card.changes().stream().map(AskedNotice::change).toList();
    }
    List<String> lines = new ArrayList<>();
    card.riskiestFirst().stream().limit(Math.max(0, room - 1)).forEach(it -> lines.add(change(it)));
    lines.add(text("notices.webhook.more", card.changes().size() - lines.size()));
    return List.copyOf(lines);
  }

  /** The effects are cut, so that the risk and the undo keep their place in the line. */
  private static String change(AskedChange change) {
    return "• "
        + ShortText.of(String.join(" · ", change.summary()), 400)
        + " — "
        + change.riskAndUndo();
  }

  private static List<String> withRows(String first, AskedCard card) {
    return Stream.concat(Stream.of(first), rows(card, CardRow.Place.values()).stream()).toList();
  }

  /** A line for each of these places that has rows. */
  private static List<String> rows(AskedCard card, CardRow.Place... places) {
    return Stream.of(places)
        .map(place -> String.join(" · ", card.rows(place).stream().map(CardRow::plain).toList()))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private String local(String times) {
    return LocalTimes.in(times, zone);
  }

  private String text(String key, Object... arguments) {
    return Text.of(key, arguments).in(language);
  }
}
