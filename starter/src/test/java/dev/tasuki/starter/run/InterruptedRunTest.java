package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InterruptedRunTest {
  @Test
  void aDiagnosisOfATriageThatWasEndedFromOutsideStillOffersNoShortenedDuration() {
    Triage triage = new Triage("triage:prod-a:1", List.of("PT1M"));
    RunView last =
        new RunView(
            "r:prod-a:1",
            "r",
            "R",
            Target.none(),
            new StartDetails(
                "first",
                "",
                new Person("dai", List.of()),
                Mode.DIAGNOSE,
                "",
                new TreeMap<>(Map.of("node", "n1", "watch", "PT1M")),
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.of(triage),
                Optional.empty(),
                false,
                Optional.empty()),
            new RunProgress(
                RunState.RUNNING, Optional.empty(), Text.EMPTY, Text.EMPTY, List.of(), List.of()),
            OpenItems.NONE,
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

    RunView ended =
        new InterruptedRun(last, JournaledAttempts.Found.only(Text.literal("none")))
            .ended(RunState.ABORTED, Instant.EPOCH, Text.literal("terminated"));

    assertThat(ended.start().triage()).contains(triage);
    assertThat(ended.parametersForExecution()).containsOnlyKeys("node");
  }
}
