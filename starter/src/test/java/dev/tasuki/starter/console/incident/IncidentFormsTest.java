package dev.tasuki.starter.console.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.incident.state.CommandBounds;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IncidentFormsTest {
  private static final Instant NOW = Instant.parse("2026-11-22T03:00:00Z");
  private static final Map<String, String> TYPED =
      Map.of("date", "2026-11-23", "datetime-local", "2026-11-22T02:00");

  /**
   * One that the reader commands and is paged for, with one of each thing that a command can be
   * about.
   */
  private static IncidentView incident(Optional<IncidentView.Said> closed) {
    IncidentSeverity severity = IncidentSeverity.SEV2;
    IncidentRules rules = IncidentRules.DEFAULT;
    return new IncidentView(
        "INC-2026-0142",
        new IncidentOpening(
            "Down", "", List.of(), severity, "", false, "", false, Optional.empty()),
        "ben",
        NOW,
        severity,
        NOW,
        rules.of(severity),
        IncidentPhase.INVESTIGATING,
        NOW,
        Optional.of(new IncidentView.Said("ben", NOW, "")),
        "",
        Optional.of(
            new IncidentView.Offer(
                List.of("ben"), IncidentView.Offer.OFFERED, NOW, "", "", "", Optional.empty())),
        List.of(new IncidentView.OpenCall("call-1", List.of("ben"), NOW, 1, NOW)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "",
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(Map.of("occurred", NOW.toString(), "cause", "A disk", "scope", "All")),
        List.of(new IncidentView.Prevention(1, "Alert", "ben", NOW, "", NOW, Optional.empty())),
        List.of(
            new IncidentView.NotificationClock(
                rules.notificationsOf("card-data").getFirst(), NOW, NOW, Optional.empty(), false)),
        List.of(new IncidentView.Obstacle("D1", IncidentView.Cause.DEBT, "", "Cordoned")),
        closed,
        Optional.empty(),
        1,
        List.of(),
        false);
  }

  private static Stream<ActionForm> forms(IncidentView incident, Locale language) {
    Visit visit =
        new Visit(
            new Person("ben", List.of()),
            new PageWords(language, ZoneOffset.UTC, NOW),
            "/",
            FormValues.NONE,
            FormValues.NONE,
            "",
            Optional.empty());
    IncidentForms forms =
        new IncidentForms(
            visit,
            incident,
            new People(new TreeMap<>(), new TreeMap<>()),
            IncidentRules.DEFAULT.triggers(),
            true);
    return Stream.of(
            forms.first(),
            forms.more(),
            forms.ofReport(),
            forms.open().stream().flatMap(item -> item.actions().stream()).toList())
        .flatMap(List::stream);
  }

  private static IncidentCommand sent(ActionForm form) {
    SortedMap<String, String> values = new TreeMap<>(form.hidden());
    for (Input input : form.inputs()) {
      values.put(
          input.name(),
          input.choices().isEmpty()
              ? TYPED.getOrDefault(input.type(), "typed")
              : input.choices().getFirst().value());
    }
    return FormCommands.command(new FormValues(values), ZoneOffset.UTC);
  }

  @ParameterizedTest
  @CsvSource({"en", "ja"})
  void everyCommandOfUsersHasAFormThatSendsAValidOne(Locale language) {
    List<IncidentCommand> commands =
        Stream.of(
                incident(Optional.empty()),
                incident(Optional.of(new IncidentView.Said("ben", NOW, ""))))
            .flatMap(incident -> forms(incident, language))
            .map(IncidentFormsTest::sent)
            .toList();
    commands.forEach(command -> CommandBounds.check(command, NOW));
    assertThat(commands.stream().map(command -> String.valueOf(Json.tree(command).get("type"))))
        .hasSameElementsAs(IncidentCommandNames.ofUsers());
  }
}
