package dev.tasuki.starter.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.console.status.StatusForms;
import dev.tasuki.starter.console.status.StatusOrders;
import dev.tasuki.testing.SampleRequest;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConsoleCommandsTest {
  private static final Instant NOW = Instant.parse("2026-11-22T03:00:00Z");
  private static final List<String> SRE = List.of("@sre");

  @ParameterizedTest
  @CsvSource({"en", "ja"})
  void theRunPageHasAFormForEachCommandThatItTakes(Locale language) {
    RunForms forms = runForms(language, RunState.HELD);
    List<WayOn> ways = Stream.of(WayOn.values()).filter(it -> !it.isAboutTime()).toList();
    BrokenGate broken =
        new BrokenGate("run", "first", "drain", "gate", "Drain?", "aiko", "Down", "@sre", NOW);

    assertFormsOf(
        RunOrders.commands(),
        List.of(
            forms.of(
                new SampleRequest("gate", 1, "sha256:1", "Drain?", SRE.getFirst(), NOW)
                    .as(OpenApproval.class, List.of()),
                true),
            forms.of(
                new HeldStep(
                    "drain",
                    1,
                    Text.unkeyed("Refused"),
                    "",
                    false,
                    ways,
                    NOW,
                    "",
                    new TreeMap<>(),
                    List.of(),
                    List.of(),
                    false)),
            forms.of(
                new OpenForm(
                    "ask",
                    1,
                    Text.unkeyed("How many?"),
                    SRE,
                    List.of(),
                    List.of(),
                    NOW,
                    Optional.empty())),
            forms.of(new ReviewView("run", List.of(broken), Optional.empty())),
            forms.controls(),
            runForms(language, RunState.PAUSED).controls()));
  }

  @ParameterizedTest
  @CsvSource({"en", "ja"})
  void theStatusPageHasAFormForEachCommandThatItTakes(Locale language) {
    StatusForms forms = new StatusForms(visit(language), true, List.of("prod-a"));
    LockSummary.Standing waiting = new LockSummary.Standing("run", "drain", NOW, Text.EMPTY);

    assertFormsOf(
        StatusOrders.commands(),
        List.of(
            forms.killSwitch(),
            forms.pauseTarget(),
            forms.resume(
                new Pause(SwitchScope.TARGET, "prod-a", "ana", "why", Instant.EPOCH, List.of())),
            forms.declareFreeze(),
            forms.lift(
                new FreezeView(
                    "sale",
                    "",
                    true,
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    "Sale",
                    Optional.of("ben"))),
            forms.close(
                new Breaker(
                    "prod-a",
                    "drain",
                    Breaker.Kind.LOOP,
                    NOW,
                    Optional.empty(),
                    3,
                    List.of(),
                    "",
                    "",
                    1,
                    NOW,
                    Duration.ofHours(1))),
            forms.take(
                new LockSummary(
                    "prod-a/nodes",
                    Optional.empty(),
                    List.of(),
                    List.of(waiting),
                    Optional.empty())),
            forms.shifts(
                new OnCallView(
                    "incident",
                    List.of("ben"),
                    List.of(),
                    Optional.empty(),
                    List.of(new Shift("ben", NOW, NOW.plusSeconds(60))),
                    List.of())),
            forms.turn(schedule(ScheduleSummary.State.ACTIVE)),
            forms.turn(schedule(ScheduleSummary.State.PAUSED))));
  }

  private static void assertFormsOf(Set<UserCommand> taken, List<List<ActionForm>> shown) {
    List<ActionForm> forms = shown.stream().flatMap(List::stream).toList();
    assertThat(forms)
        .extracting(form -> new FormValues(form.hidden()).command(taken))
        .hasSameElementsAs(taken);
    for (ActionForm form : forms) {
      assertThat(
              form.inputs().stream()
                  .anyMatch(input -> input.name().equals("reason") && input.required()))
          .as("whether %s asks for a reason", form.hidden())
          .isEqualTo(new FormValues(form.hidden()).command(taken).needsReason());
    }
  }

  private static ScheduleSummary schedule(ScheduleSummary.State state) {
    return new ScheduleSummary(
        "nightly",
        "drain",
        "prod-a",
        "diagnose",
        "0 3 * * *",
        "UTC",
        state,
        Text.EMPTY,
        Optional.empty(),
        0,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        0,
        Optional.empty());
  }

  private static Visit visit(Locale language) {
    return new Visit(
        new Person("ben", SRE),
        new PageWords(language, ZoneOffset.UTC, NOW),
        "/",
        FormValues.NONE,
        FormValues.NONE,
        "",
        Optional.empty());
  }

  private static RunForms runForms(Locale language, RunState state) {
    RunView run =
        new RunView(
            "run",
            "drain",
            "Drain",
            Target.none(),
            new StartDetails(
                "first",
                "",
                new Person("aiko", SRE),
                Mode.EXECUTE,
                "",
                new TreeMap<>(),
                Optional.empty(),
                NOW,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(state, Optional.empty(), Text.EMPTY, Text.EMPTY, List.of(), List.of()),
            new OpenItems(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(
                    new TimedChange(
                        "scale", 1, "Add pods", NOW, NOW.plusSeconds(60), Duration.ofMinutes(1)))),
            List.of(),
            List.of(),
            List.of(),
            new RunResults(
                List.of(),
                List.of(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    return new RunForms(
        visit(language),
        run,
        new Allowances(List.of(new Allowance(List.of("execute"), List.of(), List.of(), SRE))),
        Optional.of(new BreakGlass("@sre", "@sre")));
  }
}
