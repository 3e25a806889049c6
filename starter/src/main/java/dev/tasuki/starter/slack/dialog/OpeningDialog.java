package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.slack.incident.IncidentMessages;
import dev.tasuki.starter.incident.IncidentService;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens an incident, always by its window: who sees it cannot be changed afterwards. */
record OpeningDialog(IncidentService service, TasukiConfiguration configuration) {
  static final String FORM = IncidentButtons.of("open");

  private static final int LONGEST_TITLE = 200;

  /** The line is the title, perhaps after a severity. */
  SlackReply ask(PersonRequest asked, String line) {
    String[] parts = IncidentDialog.firstWord(line);
    Optional<IncidentSeverity> severity =
        Optional.of(TypedCommand.narrow(parts[0]))
            .filter(word -> word.length() > 1)
            .flatMap(IncidentSeverity::of);
    String title =
        severity.isPresent() ? line.strip().substring(parts[0].length()).strip() : line.strip();
    List<String> targets =
        Stream.concat(
                configuration.clusters().keySet().stream(),
                configuration.accounts().keySet().stream())
            .toList();
    return asked.form(
        "dialog.incident",
        FORM,
        "",
        List.of(
            input(
                asked,
                "what-is-wrong",
                InputElement.line(ShortText.of(title, LONGEST_TITLE))
                    .with("max_length", LONGEST_TITLE)),
            input(
                    asked,
                    "severity",
                    IncidentForm.menu(
                        IncidentCommands.severities(),
                        severity.orElse(IncidentSeverity.SEV2).word()))
                .withHint(asked.text("dialog.incident.severity.hint")),
            input(asked, "target", IncidentForm.menu(IncidentCommands.plain(targets), ""))
                .optionalIf(true),
            input(asked, "service", InputElement.line("").with("max_length", 100)).optionalIf(true),
            input(
                    asked,
                    "restricted",
                    IncidentForm.menu(IncidentCommands.plain(asked.listed().groups()), ""))
                .withHint(asked.text("dialog.incident.restricted.hint"))
                .optionalIf(true),
            input(
                    asked,
                    "marks",
                    InputElement.among(
                        "checkboxes",
                        Stream.of("security", "drill")
                            .map(mark ->
                                InputElement.Option.of(
                                    asked.text("dialog.incident.mark." + mark), mark))
                            .toList(),
                        List.of()))
                .optionalIf(true)));
  }

  SlackReply sent(PersonRequest asked) {
    SlackRequest form = asked.request();
    IncidentView view =
        service.open(
            asked.person(),
            new IncidentOpening(
                form.field("what-is-wrong"),
                form.field("service"),
                form.values("target"),
                IncidentSeverity.of(form.field("severity"))
                    .orElseThrow(() -> Declined.usage("dialog.incident.empty")),
                "",
                form.values("marks").contains("security"),
                form.field("restricted"),
                form.values("marks").contains("drill"),
                Optional.empty()),
            form.clickId());
    return SlackReply.Said.of(
        List.of(asked.text("dialog.incident.opened", SlackText.code(view.id(), 100))),
        List.of(
            new Block.Actions(
                "opened",
                List.of(
                    new IncidentMessages(asked.language(), configuration).button(view, "show")))));
  }

  private static Block.Input input(PersonRequest asked, String name, InputElement element) {
    return Block.Input.of(name, asked.text("dialog.incident.field." + name), element);
  }
}
