package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.plan.ChangeRow;
import dev.tasuki.protocol.plan.PlanCard;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the plan of a start, for the person who asks for it in Slack. */
final class PlanWords {
  private static final int MOST = 15;
  private static final int LONGEST = 300;

  private final Locale language;
  private final List<String> lines = new ArrayList<>();

  private PlanWords(Locale language) {
    this.language = language;
  }

  static List<String> of(PlanAnswer plan, String title, StartRequest request, Locale language) {
    PlanWords words = new PlanWords(language);
    PlanCard card = PlanCard.of(plan, language);
    words.lines.add("*%s* (%s)".formatted(shown(title), SlackText.code(plan.runbook(), LONGEST)));
    words.lines.add("*" + shown(card.where()) + "*");
    card.parameters()
        .forEach((name, value) ->
            words.lines.add("    • " + SlackText.code(name + "=" + value, 4 * LONGEST)));
    words.request(request);
    words.changes(card);
    words.lines.addAll(besideSteps(card, language));
    return words.lines;
  }

  /** Who approves, what tasuki.yml has changed, and which other runs are open. */
  static List<String> besideSteps(PlanCard card, Locale language) {
    PlanWords words = new PlanWords(language);
    words.part(
        card.approvers(),
        one -> shown(one.scope()) + below(one.rules().stream().map(PlanWords::shown)));
    words.part(card.settings(), PlanWords::shown);
    words.part(card.open(), PlanWords::shown);
    return words.lines;
  }

  private void request(StartRequest request) {
    request
        .reason()
        .filter(text -> !text.isBlank())
        .ifPresent(text -> lines.add(Text.of("dialog.plan.reason", shown(text)).in(language)));
    request
        .incident()
        .ifPresent(id -> lines.add(Text.of("dialog.plan.incident", shown(id)).in(language)));
    if (request.drill().orElse(false)) {
      lines.add(Text.of("dialog.plan.drill").in(language));
    }
  }

  private void changes(PlanCard card) {
    lines.add("*" + card.changes().heading() + "*");
    bullets(card.changes().rows().stream().map(PlanWords::change));
    bullets(card.changes().runbooks().stream().map(PlanWords::shown));
    if (!card.ruledOut().isEmpty()) {
      lines.add(card.ruledOut());
    }
  }

  private static String change(ChangeRow row) {
    String approval = row.unasked() ? "*" + row.approval() + "*" : row.approval();
    return shown(row.title())
        + below(Stream.of(shown(row.riskInWords()), approval, shown(row.undo())))
        + (row.when().isEmpty() ? "" : below(Stream.of(shown(row.when()))));
  }

  private <T> void part(PlanCard.Part<T> part, Function<T, String> item) {
    if (!part.items().isEmpty()) {
      lines.add("*" + part.heading() + "*");
      bullets(part.items().stream().map(item));
    }
  }

  private void bullets(Stream<String> items) {
    lines.addAll(Lines.first(items.distinct().map(item -> "• " + item).toList(), MOST, language));
  }

  private static String below(Stream<String> details) {
    return "\n    "
        + details.filter(detail -> !detail.isEmpty()).collect(Collectors.joining(" · "));
  }

  private static String shown(String text) {
    return SlackText.line(text, LONGEST);
  }
}
