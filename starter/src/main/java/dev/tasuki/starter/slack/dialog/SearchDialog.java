package dev.tasuki.starter.slack.dialog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.runbook.search.RunbookSearch.Ranked;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds runbooks by words or by a message, each with a button that opens its form. */
record SearchDialog(RunService service) {
  static final String FORM = "tasuki.search";

  private static final int MOST_ROWS = 20;
  private static final int MOST_WORDS = 60;
  private static final int MOST_ABOUT = 5;
  private static final int LONGEST_MESSAGE = 4_000;
  private static final Pattern LABEL =
      Pattern.compile("(?<!\\w)([A-Za-z]\\w*)\\*? ?[=:](?=[*`\" ]{0,4}(\\w(?:[-\\w./:]*\\w)?))");

  static Block field(PersonRequest visit, String typed) {
    return Block.Input.of(
            "words",
            visit.text("dialog.search.label"),
            InputElement.line(ShortText.of(typed, 200)).with("max_length", 200))
        .withHint(visit.text("dialog.search.hint"));
  }

  SlackReply typed(PersonRequest visit, TypedCommand typed) {
    return search(
        visit,
        Stream.concat(typed.words().stream(), typed.named().values().stream())
            .collect(Collectors.joining(" ")));
  }

  SlackReply sent(PersonRequest visit) {
    return search(visit, visit.request().field("words"));
  }

  /** Labels in the message, such as {@code node=n1}, are filled into parameters of those names. */
  SlackReply aboutMessage(PersonRequest visit) {
    String text =
        ShortText.of(
            TypedCommand.unescaped(textOf(visit.request().json().path("message"))),
            LONGEST_MESSAGE);
    List<String> alerts = RunbookSearch.alertNames(text);
    Map<String, String> labels = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    LABEL
        .matcher(text)
        .results()
        .forEach(label -> labels.putIfAbsent(label.group(1), label.group(2)));
    List<Block> rows =
        new RunbookSearch(startable(visit))
            .rank(alerts, "", text).stream()
                .limit(MOST_ABOUT)
                .map(found ->
                    row(
                        visit,
                        found.runbook(),
                        found.because(visit.language()),
                        labels,
                        text.strip().lines().findFirst().orElse("")))
                .toList();
    return results(visit, "", rows.isEmpty() ? "dialog.search.none" : "dialog.search.about", rows);
  }

  private SlackReply search(PersonRequest visit, String typed) {
    List<String> words =
        Stream.of(TypedCommand.narrow(typed).split("[\\s\\p{Z}]+"))
            .filter(word -> !word.isEmpty())
            .limit(MOST_WORDS)
            .toList();
    if (words.isEmpty()) {
      return results(
          visit,
          "",
          "dialog.search.found",
          startable(visit).stream().map(runbook -> row(visit, runbook, "", Map.of(), "")).toList());
    }
    RunbookSearch.Found found = new RunbookSearch(startable(visit)).search(words);
    List<Ranked> shown = found.fitting().isEmpty() ? found.nearest() : found.fitting();
    String otherwise = shown.isEmpty() ? "dialog.search.none" : "dialog.search.nearest";
    return results(
        visit,
        typed,
        found.fitting().isEmpty() ? otherwise : "dialog.search.found",
        shown.stream()
            .map(one -> row(visit, one.runbook(), one.because(visit.language()), Map.of(), ""))
            .toList());
  }

  private List<CheckedRunbook> startable(PersonRequest visit) {
    return service.runbooks().stream()
        .filter(runbook -> service.startable(visit.person(), runbook.definition()).any())
        .toList();
  }

  private static SlackReply results(
      PersonRequest visit, String typed, String heading, List<Block> rows) {
    List<Block> blocks =
        new ArrayList<>(
            List.of(
                field(visit, typed),
                Block.Context.of(visit.text(heading, Integer.toString(rows.size())))));
    rows.stream().limit(MOST_ROWS).forEach(blocks::add);
    if (rows.size() > MOST_ROWS) {
      blocks.add(
          Block.Context.of(visit.text("dialog.more", Integer.toString(rows.size() - MOST_ROWS))));
    }
    return visit.form("dialog.home", FORM, "", blocks);
  }

  private static Block row(
      PersonRequest visit,
      CheckedRunbook checked,
      String why,
      Map<String, String> labels,
      String reason) {
    RunbookDefinition runbook = checked.definition(visit.language().getLanguage());
    SortedMap<String, Object> given = new TreeMap<>();
    runbook
        .parameters()
        .forEach(parameter ->
            Optional.ofNullable(labels.get(parameter.name()))
                .ifPresent(value -> given.put(parameter.name(), value)));
    return Block.Row.of(
        "*"
            + SlackText.line(runbook.title(), 200)
            + "*\n"
            + SlackText.code(runbook.id(), 100)
            + " "
            + SlackText.line(why, 200),
        new StartOffer(
                runbook.id(),
                Optional.ofNullable(labels.get(StartForm.kindOf(runbook)))
                    .filter(InputElement.Option::fits),
                given,
                reason)
            .button(Text.of("chat.button.start").in(visit.language())));
  }

  /** Senders of alerts put their words into text, blocks or attachments. */
  private static String textOf(JsonNode node) {
    String own =
        node.has("title") && node.has("value")
            ? node.path("title").asText() + "=" + node.path("value").asText()
            : node.path("title").asText() + "\n" + node.path("text").asText();
    return Stream.concat(
            Stream.of(own),
            node.valueStream().filter(JsonNode::isContainerNode).map(SearchDialog::textOf))
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("\n"));
  }
}
