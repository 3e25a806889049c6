package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.text.PastedText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * From pasted commands to a one-off run. The window with the steps keeps the fields, so Slack holds
 * what was typed, and the window itself carries only the digest of what it shows.
 */
record OneOffDialog(RunService service, Function<PersonRequest, Optional<String>> incidentHere) {
  static final String FORM = "tasuki.one-off";

  /**
   * What a window carries.
   *
   * @param doubts about the markup of the slash command that opened it
   * @param digest of the plan that it shows
   */
  record Carried(Optional<String> incident, List<Text> doubts, Optional<String> digest) {}

  SlackReply typed(PersonRequest visit) {
    TypedProposal typed = TypedProposal.parse(visit.request().value());
    Map<String, String> options = new HashMap<>(typed.options());
    incidentHere.apply(visit).ifPresent(here -> options.putIfAbsent("incident", here));
    return open(visit, typed.commands(), options);
  }

  SlackReply next(PersonRequest visit) {
    Map<String, String> options = new HashMap<>(Map.of("after", visit.request().value()));
    incidentHere.apply(visit).ifPresent(here -> options.put("incident", here));
    return open(visit, new PastedText("", List.of()), options);
  }

  /** A refusal opens the form with what was typed, unless that holds a secret. */
  private SlackReply open(PersonRequest visit, PastedText typed, Map<String, String> options) {
    PastedText read = PastedText.of(typed.text());
    OneOffRequest request =
        service.filledOneOff(
            visit.person(),
            OneOffForms.request(
                read.text(),
                name -> Optional.ofNullable(options.get(name)).filter(it -> !it.isBlank())));
    if (typed.text().length() > OneOffWindow.LONGEST_COMMANDS) {
      throw Declined.usage("dialog.do.too-long", Integer.toString(OneOffWindow.LONGEST_COMMANDS));
    }
    Carried carried = new Carried(request.incident(), typed.doubts(), Optional.empty());
    List<Block> above = new ArrayList<>();
    if (!typed.text().isBlank() && request.target().isPresent() && request.reason().isPresent()) {
      try {
        OneOffPlan plan = service.planOneOff(visit.person(), request);
        return confirmation(visit, typed.text(), request, carried, plan);
      } catch (RunbookException e) {
        above.add(SlackReply.Modal.banner("⚠ " + Declined.markup(e, visit.language())));
      }
    }
    above.addAll(window(visit).fields(typed.text(), request));
    return visit.form("dialog.do", FORM, Json.write(carried), above);
  }

  /** Starts the run only if the fields still give the plan that the window shows. */
  SlackReply sent(PersonRequest visit) {
    Carried carried = visit.carried(Carried.class);
    String typed = String.join("", visit.request().exact("commands"));
    OneOffRequest request =
        OneOffForms.request(
            PastedText.of(typed).text(),
            name ->
                name.equals("incident")
                    ? carried.incident()
                    : visit.request().values(name).stream().findFirst());
    OneOffPlan plan = service.planOneOff(visit.person(), request);
    if (!carried.digest().equals(Optional.of(plan.digest()))) {
      return confirmation(visit, typed, request, carried, plan);
    }
    StartAnswer started =
        service.startOneOff(visit.person(), request.confirmed(plan), visit.request().clickId());
    return SlackReply.Said.of(
        List.of(visit.text("dialog.do.started", SlackText.code(started.id(), 300))),
        List.of(
            new Block.Actions(
                "started",
                List.of(
                    Block.Button.of(
                        visit.text("dialog.open"), RunButtons.DETAILS, started.id())))));
  }

  private SlackReply confirmation(
      PersonRequest visit, String typed, OneOffRequest request, Carried before, OneOffPlan plan) {
    List<Text> warnings = new ArrayList<>();
    before.digest().ifPresent(_ -> warnings.add(Text.of("dialog.do.changed")));
    warnings.addAll(before.doubts());
    warnings.addAll(PastedText.of(typed).doubts());
    OneOffWindow window = window(visit);
    List<Block> blocks = new ArrayList<>(window.steps(plan, warnings));
    blocks.addAll(window.fields(typed, request));
    Carried carried = new Carried(before.incident(), before.doubts(), Optional.of(plan.digest()));
    return visit.form("dialog.do.plan", FORM, Json.write(carried), blocks);
  }

  private OneOffWindow window(PersonRequest visit) {
    return new OneOffWindow(visit, service.oneOffChoices(visit.person()));
  }
}
