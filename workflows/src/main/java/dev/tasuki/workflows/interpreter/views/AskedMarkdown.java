package dev.tasuki.workflows.interpreter.views;

import static dev.tasuki.workflows.interpreter.views.MarkdownLine.code;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.escape;
import static dev.tasuki.workflows.interpreter.views.MarkdownLine.item;

import dev.tasuki.runs.view.HeldItem;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.AskedCard;
import dev.tasuki.runs.view.asked.AskedChange;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.FormCard;
import dev.tasuki.runs.view.asked.HeldCard;
import dev.tasuki.runs.view.asked.PreviewCards;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Run;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out what a run waits for as Markdown, with the commands that answer it. */
record AskedMarkdown(RunView view, Locale language, ZoneId zone) {
  private static final int INPUT = 200;
  private static final int MOST_PREVIEWS = 3;
  private static final int ABOUT_A_FIELD = 300;

  String text() {
    List<String> paragraphs = new ArrayList<>();
    view.open().approvals().forEach(approval -> paragraphs.addAll(request(approval)));
    view.open().forms().forEach(form -> paragraphs.addAll(form(form)));
    view.open().held().forEach(held -> paragraphs.addAll(held(held)));
    return paragraphs.stream()
        .filter(paragraph -> !paragraph.isEmpty())
        .map(paragraph -> paragraph + "\n\n")
        .collect(Collectors.joining());
  }

  /** The commands come before the changes, because a long page is truncated at its end. */
  private List<String> request(OpenApproval approval) {
    ApprovalCard card = ApprovalCard.of(view, approval, language, this::local);
    List<String> changes = new ArrayList<>();
    for (AskedChange change : card.changes()) {
      changes.add(item(0) + escape(change.title() + " · " + change.riskAndUndo()));
      change.effects().forEach(effect -> changes.add(item(1) + "→ " + escape(effect)));
      changes.add(item(1) + inOneLine(change.details()) + input(change.input()));
    }
    for (ApprovalCard.Cleanup cleanup : card.cleanups()) {
      changes.add(
          item(0)
              + escape(cleanup.title() + " · " + cleanup.step().action())
              + input(cleanup.input()));
    }
    String answered = view.id() + ' ' + approval.gate();
    return List.of(
        Text.of("temporal-ui.run.question", escape(card.headline())).in(language),
        card.previews().losses().map(it -> "**" + escape(it.plain()) + "**").orElse(""),
        card.explanation().stream().map(it -> escape(it)).collect(Collectors.joining("  \n")),
        rows(card, place -> place != CardRow.Place.DETAIL),
        previews(card.previews()),
        commands(List.of("tasuki approve " + answered, "tasuki deny " + answered + " --reason …")),
        card.scripts().isEmpty()
            ? ""
            : Text.of("asked.script.incomplete", code("tasuki show " + view.id())).in(language),
        "**" + card.lead() + "**",
        String.join("\n", changes),
        inOneLine(card.rows(CardRow.Place.DETAIL)));
  }

  private String previews(PreviewCards previews) {
    List<String> lines = new ArrayList<>();
    previews.cards().stream().limit(MOST_PREVIEWS).forEach(it -> lines.add(escape(it.plain())));
    if (!lines.isEmpty()) {
      String command = code("tasuki show " + view.id() + " --preview");
      lines.add(Text.of("asked.preview.elsewhere", command).in(language));
    }
    return String.join("\n\n", lines);
  }

  private List<String> form(OpenForm form) {
    FormCard card = FormCard.of(form, language, this::local);
    List<String> items = new ArrayList<>();
    for (FormCard.FieldLine field : card.fields()) {
      String about = field.about().isEmpty() ? "" : " · " + Run.cut(field.about(), ABOUT_A_FIELD);
      items.add(item(0) + code(field.name()) + ' ' + escape(field.type() + about));
    }
    card.checklist().forEach(one -> items.add(item(0) + "☐ " + escape(one)));
    String checked = form.checklist().isEmpty() ? "" : " --checked";
    return List.of(
        Text.of("temporal-ui.run.form", escape(card.headline())).in(language),
        String.join("\n", items),
        rows(card),
        commands(
            List.of(
                "tasuki answer " + view.id() + ' ' + form.path() + " FIELD=VALUE …" + checked)));
  }

  private List<String> held(HeldStep held) {
    HeldCard card = HeldCard.of(view, held, language, this::local);
    String ways =
        card.ways().stream()
            .map(way ->
                item(0)
                    + code(command(held, way.word()))
                    + ' '
                    + (way.word().equals("abort")
                        ? way.meaning()
                        : escape(way.meaningWithPreview())))
            .collect(Collectors.joining("\n"));
    return List.of(
        Text.of("temporal-ui.run.held", escape(card.headline())).in(language),
        view.progress().wrong().contains(held.why()) ? "" : escape(card.why()),
        rows(card),
        Text.of("temporal-ui.run.answer").in(language),
        ways);
  }

  private String command(HeldStep held, String way) {
    String options =
        switch (way) {
          case "retry" -> held.changeable().isEmpty() ? "" : " [--input NAME=VALUE …]";
          case "done" ->
              (held.proof() ? " --proof REF" : "")
                  + String.join("", held.needed().stream().map(f -> " " + f + "=VALUE").toList())
                  + " --reason …";
          default -> " --reason …";
        };
    return "tasuki " + way + ' ' + view.id() + ' ' + HeldItem.inCommand(view, held) + options;
  }

  private String commands(List<String> commands) {
    return Text.of("temporal-ui.run.answer").in(language)
        + "\n\n"
        + commands.stream()
            .map(command -> item(0) + code(command))
            .collect(Collectors.joining("\n"));
  }

  /** Renders one paragraph for each section of the card that has rows. */
  private static String rows(AskedCard card) {
    return rows(card, _ -> true);
  }

  private static String rows(AskedCard card, Predicate<CardRow.Place> wanted) {
    return Stream.of(CardRow.Place.values())
        .filter(wanted)
        .map(place -> inOneLine(card.rows(place)))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n\n"));
  }

  private static String inOneLine(List<CardRow> rows) {
    return rows.stream()
        .map(row -> "**" + row.label() + ":** " + escape(row.text()))
        .collect(Collectors.joining(" · "));
  }

  private static String input(SortedMap<String, Object> input) {
    return input.isEmpty() ? "" : " · " + MarkdownLine.values(input, INPUT);
  }

  private String local(String times) {
    return LocalTimes.in(times, zone);
  }
}
