package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.alert.AlertState;
import dev.tasuki.catalogue.alert.ListSilences;
import dev.tasuki.catalogue.alert.QueryAlerts;
import dev.tasuki.catalogue.alert.QueryDatadog;
import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.catalogue.alert.Silence;
import dev.tasuki.catalogue.alert.Unsilence;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.pipeline.ReadFailedStep;
import dev.tasuki.catalogue.pipeline.RunPipeline;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.FindTickets;
import dev.tasuki.catalogue.systems.GetTicket;
import dev.tasuki.catalogue.systems.PagerEvent;
import dev.tasuki.catalogue.systems.PagerIncident;
import dev.tasuki.catalogue.systems.UpdateTicket;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for every hand on a system that is not as it should be, or as it was. */
final class ChangedSystemsTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  record Use<I extends Record>(ActionContract<I, ?> contract, I input) {
    void act(SystemsFixture on) {
      on.act(contract, input);
    }

    SortedMap<String, Object> facts(SystemsFixture on) {
      return Json.tree(on.handlers().of(contract).look(input, on.attempt).facts());
    }

    @Override
    public String toString() {
      return contract.name();
    }
  }

  static List<Use<?>> overHttp() {
    Map<String, String> labels = Map.of("a", "b");
    return List.of(
        new Use<>(AlertState.CONTRACT, new AlertState.Input(labels, "")),
        new Use<>(QueryAlerts.CONTRACT, new QueryAlerts.Input(labels, true, "")),
        new Use<>(Silence.CONTRACT, new Silence.Input("k", Duration.ofHours(1), labels, "")),
        new Use<>(Unsilence.CONTRACT, new Unsilence.Input("k", "")),
        new Use<>(ListSilences.CONTRACT, new ListSilences.Input(List.of(), "")),
        new Use<>(
            QueryPrometheus.CONTRACT,
            new QueryPrometheus.Input("up", labels, Optional.empty(), Optional.empty(), "")),
        new Use<>(
            QueryDatadog.CONTRACT, new QueryDatadog.Input("avg:a{*}", Duration.ofHours(1), "")),
        new Use<>(PagerEvent.CONTRACT, PagerHandlersTest.event("trigger")),
        new Use<>(PagerIncident.CONTRACT, new PagerIncident.Input("k", "")),
        new Use<>(CreateTicket.CONTRACT, TicketHandlersTest.ticket("shop", "k")),
        new Use<>(UpdateTicket.CONTRACT, new UpdateTicket.Input("OPS-1", "x", "", "", "")),
        new Use<>(GetTicket.CONTRACT, new GetTicket.Input("acme/shop#1")),
        new Use<>(FindTickets.CONTRACT, new FindTickets.Input("security", "", List.of(), true)),
        new Use<>(RunPipeline.GITHUB, PipelineHandlersTest.dispatch("deploy.yml", "main")),
        new Use<>(ReadFailedStep.CONTRACT, new ReadFailedStep.Input("shop", "1")),
        new Use<>(RunPipeline.GITLAB, PipelineHandlersTest.dispatch("", "main")));
  }

  static Stream<Use<?>> all() {
    return Stream.concat(
        overHttp().stream(),
        Stream.of(new Use<>(RunPipeline.CODEPIPELINE, PipelineHandlersTest.dispatch("", ""))));
  }

  static Stream<Use<?>> changing() {
    return all().filter(use -> use.contract().risk().changes());
  }

  @Test
  void everyHandlerIsHere() {
    assertThat(on.handlers().all())
        .extracting(handler -> handler.contract().name())
        // It takes any answer; HttpRequestHandlerTest has its cases.
        .filteredOn(name -> !name.equals(HttpRequest.NAME))
        .containsExactlyInAnyOrderElementsOf(all().map(Use::toString).toList());
  }

  @ParameterizedTest
  @MethodSource("overHttp")
  void rubbishIsNeverTakenForAnAnswer(Use<?> use) {
    for (String rubbish :
        List.of(
            "",
            "<html>Log in</html>",
            "{}",
            "null",
            "[{}]",
            "[1]",
            "[] []",
            "{'status':",
            "[".repeat(5_000))) {
      on.answer(_ -> true, 200, rubbish);
      assertThatThrownBy(() -> use.act(on), "%.20s", rubbish)
          .hasMessageMatching(
              "the answer of the system \"[-a-z]+\" is not .*; check its kind and url in tasuki.yml");
    }
  }

  @ParameterizedTest
  @MethodSource("overHttp")
  void aWrongTokenIsNotShownThoughTheSystemRepeatsIt(Use<?> use) {
    on.configure("/metrics\"", "/alerts\", token: \"env:TOKEN\"");
    on.configure("env:TOKEN", "env:WRONG");
    assertThatThrownBy(() -> use.act(on))
        .hasMessageContaining("[secret]")
        .hasMessageNotContaining("planted");
  }

  @ParameterizedTest
  @MethodSource("changing")
  void aLookChangesNothingAndAnApprovalHoldsOnlyForTheSystemThatWasShown(Use<?> use) {
    on.act(CreateTicket.CONTRACT, TicketHandlersTest.ticket("ops", "there"));
    on.answer(
        request -> request.path().startsWith("/aws"),
        200,
        "{'pipeline':{'version':3},'pipelineExecutionId':'1'}");
    on.attempt.approved = Optional.of(use.facts(on));
    assertThat(on.attempt.approved.get()).containsOnlyKeys(use.contract().approvalFacts());
    on.configure(": { kind", "-other: { kind");
    assertThatThrownBy(() -> use.act(on)).hasMessageContaining("not as it was approved: system");
    assertThat(on.effects()).containsExactly("create");
    on.configure("-other: { kind", ": { kind");
    use.act(on);
  }

  @Test
  void aBranchThatHasMovedNeedsANewApproval() {
    Use<?> use = new Use<>(RunPipeline.GITHUB, PipelineHandlersTest.dispatch("deploy.yml", "main"));
    on.attempt.approved = Optional.of(use.facts(on));
    on.answer(request -> request.path().endsWith("/commits"), 200, "[{'sha':'bad'}]");
    assertThatThrownBy(() -> use.act(on)).hasMessageContaining("not as it was approved: revision");
    assertThat(on.effects()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts", "datadog", "pager", "jira", "jira-dc", "github", "gitlab"})
  void theDoctorTellsAGoodTokenFromAWrongAndAMissingOne(String name) {
    assertThat(diagnosis(name).condition()).isEqualTo(Diagnosis.Condition.GOOD);
    on.configure("env:TOKEN", "env:WRONG");
    assertThat(diagnosis(name).line())
        .contains("systems." + name, "アクセスを拒否")
        .doesNotContain("planted");
    on.configure("env:WRONG", "env:UNSET");
    assertThat(diagnosis(name).text()).contains("UNSET", "環境変数");
    assertThat(on.effects()).isEmpty();
  }

  private Diagnosis diagnosis(String name) {
    NamedSystem system =
        on.apis().systems().configured().choose(name, Target.none(), SystemKind.values());
    return new SystemCheckup(system, on.apis(), Locale.JAPANESE).look().getFirst();
  }
}
