package dev.tasuki.starter.slack.dialog;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.record.Mode;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The form that starts a runbook: target, parameters, mode and reason. */
record StartForm(RunService service, LoadedChoices choices) {
  static final String FORM = "tasuki.start-form";
  static final String TARGET = "tasuki.target";

  /** {@code cluster}, {@code account} or {@code none}; also the name of the target's field. */
  static String kindOf(RunbookDefinition runbook) {
    return runbook.target().name().toLowerCase(Locale.ROOT);
  }

  RunbookDefinition runbook(PersonRequest visit, String id) {
    return checked(id).definition(visit.language().getLanguage());
  }

  List<Parameter> fields(PersonRequest visit, String id) {
    return runbook(visit, id).parameters().stream().map(checked(id)::onAnyTarget).toList();
  }

  private CheckedRunbook checked(String id) {
    if (service.isUnlisted(id)) {
      throw new RunbookException(RunbookError.RUNBOOK_UNKNOWN, Text.of("runbook.unlisted", id));
    }
    Map<String, CheckedRunbook> all =
        service.runbooks().stream()
            .collect(Collectors.toMap(one -> one.definition().id(), one -> one));
    return Optional.ofNullable(all.get(id))
        .orElseThrow(
            () ->
                new Declined(
                    RunbookError.RUNBOOK_UNKNOWN,
                    "dialog.start.unknown",
                    id,
                    NearestName.of(id, all.keySet())
                        .map(near -> "start " + near)
                        .orElse("search " + id)));
  }

  SlackReply offered(PersonRequest visit) {
    StartOffer offer = visit.carried(StartOffer.class);
    return open(
        visit,
        new StartRequest(
            offer.runbook(),
            offer.target(),
            offer.parameters(),
            Optional.empty(),
            Optional.of(offer.reason()),
            Optional.empty()));
  }

  /** From the plan back to the form. */
  SlackReply reopen(PersonRequest visit) {
    return open(visit, Json.read(visit.request().note(), StartDialog.Shown.class).request());
  }

  /** Slack asks for choices without the other fields, so the form has to carry the target. */
  SlackReply targetChosen(PersonRequest visit) {
    return open(visit, read(visit));
  }

  /** Whether the form has to ask where. */
  boolean lacksTarget(RunbookDefinition runbook, StartRequest request) {
    return request.target().isEmpty() && choices.configured(kindOf(runbook)).size() > 1;
  }

  SlackReply open(PersonRequest visit, StartRequest given) {
    RunbookDefinition runbook = runbook(visit, given.runbook());
    String kind = kindOf(runbook);
    Collection<String> places = choices.configured(kind);
    Optional<String> target =
        given
            .target()
            .or(() -> places.stream().findFirst().filter(_ -> places.size() == 1))
            .filter(places::contains);
    List<Block> blocks = new ArrayList<>(List.of(Block.Header.of(runbook.title())));
    runbook
        .summary()
        .filter(text -> !text.isBlank())
        .ifPresent(text -> blocks.add(Block.Context.of(SlackText.line(text, 600))));
    if (runbook.target() != TargetKind.NONE) {
      blocks.add(
          Block.Input.of(
                  kind,
                  visit.text("dialog.form." + kind),
                  InputElement.loading(TARGET, false, target.stream().toList()))
              .reporting());
    }
    Map<String, Object> values = ParameterValues.renamed(runbook.parameters(), given.parameters());
    for (Parameter parameter : fields(visit, runbook.id())) {
      Optional<Object> value = Optional.ofNullable(values.get(parameter.name()));
      if (parameter.type() == ParameterType.FILE && parameter.required() && value.isEmpty()) {
        throw Declined.usage("dialog.start.needs-file", runbook.id(), parameter.name());
      }
      blocks.add(
          ParameterFields.of(visit, parameter, value, runbook.target() == TargetKind.CLUSTER));
    }
    blocks.add(
        Block.Input.of(
            "mode",
            visit.text("dialog.form.mode"),
            InputElement.among(
                "radio_buttons",
                Stream.of(Mode.values())
                    .map(
                        mode ->
                            InputElement.Option.of(
                                visit.text("dialog.mode." + mode.word()), mode.word()))
                    .toList(),
                List.of(given.mode().orElse(Mode.DRY_RUN.word())))));
    blocks.add(visit.reason(given.reason().orElse("")).optionalIf(true));
    return visit.form(
        "dialog.form",
        FORM,
        Json.write(
            new StartRequest(
                runbook.id(),
                target,
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                given.incident(),
                given.drill())),
        blocks);
  }

  StartRequest read(PersonRequest visit) {
    SlackRequest form = visit.request();
    StartRequest carried = Json.read(form.note(), StartRequest.class);
    RunbookDefinition runbook = runbook(visit, carried.runbook());
    return new StartRequest(
        runbook.id(),
        form.values(kindOf(runbook)).stream().findFirst(),
        ParameterFields.read(visit, runbook.parameters()),
        form.values("mode").stream().findFirst(),
        form.values("reason").stream().findFirst(),
        Optional.empty(),
        carried.incident(),
        carried.drill());
  }
}
