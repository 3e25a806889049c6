package dev.tasuki.starter.slack.dialog;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.type.MomentText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The form that starts a runbook: target, parameters, mode and reason. */
record StartForm(RunService service, LoadedChoices choices) {
  static final String FORM = "tasuki.start-form";
  static final String TARGET = "tasuki.target";
  private static final String TIME = "at";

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
        .orElseThrow(() ->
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
    StartDialog.Shown shown = Json.read(visit.request().note(), StartDialog.Shown.class);
    return open(visit, shown.request(), shown.at(), List.of());
  }

  /** Slack asks for choices without the other fields, so the form has to carry the target. */
  SlackReply targetChosen(PersonRequest visit) {
    return open(visit, read(visit), time(visit), List.of());
  }

  /** Whether the form has to ask where. */
  boolean lacksTarget(RunbookDefinition runbook, StartRequest request) {
    return request.target().isEmpty() && choices.configured(kindOf(runbook)).size() > 1;
  }

  SlackReply open(PersonRequest visit, StartRequest given) {
    return open(visit, given, Optional.empty(), List.of());
  }

  /** The same with a time for the start, and with warnings above the fields. */
  SlackReply open(
      PersonRequest visit, StartRequest given, Optional<Instant> at, List<Text> warnings) {
    RunbookDefinition runbook = runbook(visit, given.runbook());
    StartChoices allowed = service.startable(visit.person(), runbook);
    if (!allowed.any()) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("start.nowhere", runbook.id()));
    }
    String kind = kindOf(runbook);
    List<String> places = allowed.targets();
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
    warnings.forEach(
        text -> blocks.add(Block.Section.of(SlackText.line(text.in(visit.language()), 600))));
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
                allowed.modes().stream()
                    .map(mode ->
                        InputElement.Option.of(
                            visit.text("dialog.mode." + mode.word()), mode.word()))
                    .toList(),
                List.of(allowed.initialMode(given.mode())))));
    blocks.add(visit.reason(given.reason().orElse("")).optionalIf(true));
    InputElement picker = InputElement.of("datetimepicker");
    blocks.add(
        Block.Input.of(
                TIME,
                visit.text("delayed.field"),
                at.map(it -> picker.with("initial_date_time", it.getEpochSecond())).orElse(picker))
            .withHint(visit.text("delayed.field.hint"))
            .optionalIf(true));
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

  /** The later time that was picked for the start. */
  static Optional<Instant> time(PersonRequest visit) {
    return visit.request().values(TIME).stream().findFirst().flatMap(MomentText::parse);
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
