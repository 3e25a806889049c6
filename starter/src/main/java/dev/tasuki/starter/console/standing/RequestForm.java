package dev.tasuki.starter.console.standing;

import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.standing.Loss;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.standing.StandingDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The form that asks for a standing approval, and the request that it makes. */
public record RequestForm(Visit visit, StandingDraft draft) {
  private static final String PARAMETER = "allow.";
  private static final String LOSS = "loss.";

  public ActionForm form() {
    PageWords words = visit.words();
    List<Input> inputs = new ArrayList<>();
    draft
        .parameters()
        .forEach((name, bound) ->
            inputs.add(
                Input.line(PARAMETER + name, words.text("web.standing.parameter", name))
                    .holding(bound)
                    .optional()));
    inputs.add(
        Input.line("integration", words.text("web.standing.integration"))
            .holding(draft.integration())
            .requiredIf(!draft.integration().isEmpty())
            .withHint(
                draft.integration().isEmpty() ? words.text("web.standing.integration.hint") : ""));
    inputs.add(
        Input.line("alerts", words.text("web.standing.alerts"))
            .holding(draft.alerts())
            .requiredIf(!draft.alerts().isEmpty()));
    inputs.add(
        Input.area("inputs", words.text("web.standing.inputs"))
            .optional()
            .withHint(words.text("web.standing.inputs.hint")));
    inputs.add(
        Input.of("number", "objects", words.text("web.standing.objects"))
            .holding(Integer.toString(draft.mostObjects())));
    inputs.add(
        Input.of("number", "uses", words.text("web.standing.per-day"))
            .holding(Integer.toString(draft.usesPerDay())));
    inputs.add(
        Input.of("datetime-local", "until", words.text("web.standing.until", words.zoneName()))
            .holding(words.local(words.now().plus(draft.longest()))));
    for (Loss loss : Loss.values()) {
      inputs.add(
          Input.of(
                  "checkbox",
                  LOSS + loss.word(),
                  words.text("standing.line.loss-accepted", loss.inWords()))
              .holding(draft.losses().contains(loss.word()) ? "on" : "")
              .optional());
    }
    inputs.add(Input.area("reason", words.text("web.reason")));
    return ActionForm.of(UserCommand.REQUEST_STANDING, words.text("web.standing.request"))
        .primary()
        .saying(words.text("web.standing.bounds"))
        .asking(inputs);
  }

  StandingRequest request() {
    FormValues form = visit.form();
    SortedMap<String, String> parameters = new TreeMap<>();
    draft
        .parameters()
        .forEach((name, shown) ->
            edited(PARAMETER + name, shown).ifPresent(bound -> parameters.put(name, bound)));
    List<String> losses = List.copyOf(form.below(LOSS).keySet());
    return new StandingRequest(
        visit.query().get("from"),
        Optional.of(draft.target()),
        form.find("integration"),
        edited("alerts", draft.alerts()),
        parameters,
        inputs(),
        losses.isEmpty() ? StandingRequest.NO_LOSS : losses,
        Optional.of(form.number("objects")),
        Optional.of(form.number("uses")),
        form.moment("until", visit.words().zone()),
        form.get("reason"),
        form.clickId());
  }

  /**
   * An untouched field is left out, so that a run's value {@code *} does not come to mean any
   * value.
   */
  private Optional<String> edited(String field, String shown) {
    return Optional.of(visit.form().get(field)).filter(typed -> !typed.equals(shown));
  }

  private SortedMap<String, String> inputs() {
    SortedMap<String, String> bounds = new TreeMap<>();
    for (String line : visit.form().get("inputs").lines().filter(it -> !it.isBlank()).toList()) {
      String[] parts = line.split("=", 2);
      if (parts.length < 2 || bounds.put(parts[0].strip(), parts[1]) != null) {
        throw visit.form().wrong("inputs");
      }
    }
    return bounds;
  }
}
