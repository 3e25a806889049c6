package dev.tasuki.starter.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the keys that front ends put together from a prefix and the constant of an enum. */
class BuiltKeysTest {
  @ParameterizedTest
  @CsvSource({
    "alerting.coverage.add., starter.alert.rules.SamplePost$Sender, ''",
    "alerting.test., starter.alert.source.Alert$Status, ''",
    "asked.button.way., runs.signed.WayOn, ''",
    "asked.dry-run., catalogue.Fidelity, ''",
    "asked.excluded., runs.view.parts.ExcludedApprover$Why, ''",
    "asked.way., runs.signed.WayOn, ''",
    "chat.closed.by., runs.signed.Verdict, ''",
    "chat.wait.by., runs.signed.WayOn, EXTEND END_NOW",
    "checkup.shared.fix., workflows.namespace.sharing.SharedSetting$Kind, ''",
    "cli.breakers., runs.breaker.Breaker$Kind, ''",
    "cli.check.kind., runbook.parse.FileKind, ''",
    "cli.confirm., runs.signed.Verdict, ''",
    "cli.doctor., protocol.doctor.Diagnosis$Condition, ''",
    "cli.schedules., protocol.api.ScheduleSummary$State, ''",
    "diagnose.unread., catalogue.kubernetes.diagnosis.Unread$Why, ''",
    "dialog.form., catalogue.TargetKind, NONE",
    "dialog.mode., runs.start.Mode, ''",
    "incidents.drill.ended., incidents.drill.DrillProgress$Why, ''",
    "incidents.report.change., incidents.report.ReportedChange$Fate, ''",
    "incidents.timeline.phase., incidents.model.IncidentPhase, CLOSED",
    "log.entry., incidents.model.IncidentEntry$Kind, ''",
    "log.notice., incidents.model.IncidentNotice$Kind, LOGGED",
    "log.phase., incidents.model.IncidentPhase, ''",
    "notices.slack.breaker., runs.breaker.Breaker$Kind, ''",
    "problem., values.problem.Severity, ''",
    "schedules.plan., starter.schedule.TemporalSchedules$Operation, ''",
    "view.answered., runs.signed.Verdict, ''",
    "view.answered., runs.signed.WayOn, EXTEND END_NOW",
    "view.mode., runs.start.Mode, EXECUTE",
    "view.risk., catalogue.Risk, ''",
    "view.run., runs.view.RunState, ''",
    "view.step., runs.view.StepState, ''",
    "view.undo., runs.view.UndoState, ''",
    "web.mode., runs.start.Mode, ''",
    "web.plan.start., runs.start.Mode, ''",
    "web.status.breaker., runs.breaker.Breaker$Kind, ''",
    "web.status.schedule., protocol.api.ScheduleSummary$State, ''"
  })
  void everyConstantHasASentence(String prefix, String type, String neverShown)
      throws ClassNotFoundException {
    assertThat(
            Stream.of(Class.forName("dev.tasuki." + type).getEnumConstants())
                .map(constant -> ((Enum<?>) constant).name())
                .filter(name -> !List.of(neverShown.split(" ")).contains(name))
                .map(name -> prefix + name.toLowerCase(Locale.ROOT)))
        .isNotEmpty()
        .allMatch(key -> Text.exists(key) || Text.exists(key.replace('_', '-')));
  }
}
