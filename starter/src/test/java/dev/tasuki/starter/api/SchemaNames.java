package dev.tasuki.starter.api;

import static java.util.Map.entry;

import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.ApiProblem;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.DrillAbortRequest;
import dev.tasuki.protocol.api.DrillRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.IncidentRequest;
import dev.tasuki.protocol.api.Links;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.OpenFailure;
import dev.tasuki.protocol.api.OpenIncidentRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunStateChange;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.RunbookSummary;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.protocol.api.failure.FailureList;
import dev.tasuki.protocol.api.failure.FixAnswer;
import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.protocol.api.login.SessionAnswer;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.record.Target;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.view.FixOffer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.starter.alert.AlertAnswer;
import dev.tasuki.values.message.Text;
import java.util.Map;

/**
 * The name of each type in {@code openapi.yml}. Generated clients use these names, so they stay
 * when a class is renamed. A record that is not listed is described inside the field that holds it.
 */
final class SchemaNames {
  static final Map<Class<?>, String> ALL =
      Map.ofEntries(
          entry(ApiProblem.class, "Problem"),
          entry(RunState.class, "RunState"),
          entry(SwitchRequest.class, "SwitchRequest"),
          entry(FreezeRequest.class, "FreezeRequest"),
          entry(ShiftRequest.class, "ShiftRequest"),
          entry(OnCallView.class, "OnCall"),
          entry(DrillRequest.class, "DrillRequest"),
          entry(DrillAbortRequest.class, "DrillAbortRequest"),
          entry(DrillProgress.class, "DrillProgress"),
          entry(SwitchesAnswer.class, "SwitchesAnswer"),
          entry(RunbookSummary.class, "RunbookSummary"),
          entry(RunSummary.class, "RunSummary"),
          entry(StartRequest.class, "StartRequest"),
          entry(PlanAnswer.class, "PlanAnswer"),
          entry(StartAnswer.class, "StartAnswer"),
          entry(Links.class, "Links"),
          entry(Target.class, "Target"),
          entry(Person.class, "Person"),
          entry(RunView.class, "RunView"),
          entry(RunChange.class, "RunChange"),
          entry(OpenApproval.class, "RunQuestion"),
          entry(HeldStep.class, "HeldStep"),
          entry(StepView.class, "RunStep"),
          entry(RunStateChange.class, "RunStateChange"),
          entry(IncidentSeverity.class, "IncidentSeverity"),
          entry(IncidentPhase.class, "IncidentPhase"),
          entry(OpenIncidentRequest.class, "OpenIncidentRequest"),
          entry(IncidentOpening.class, "IncidentOpening"),
          entry(IncidentRequest.class, "IncidentRequest"),
          entry(IncidentCommand.class, "IncidentCommand"),
          entry(IncidentView.class, "Incident"),
          entry(IncidentView.Said.class, "IncidentSaid"),
          entry(IncidentView.Offer.class, "IncidentOffer"),
          entry(IncidentView.OpenCall.class, "IncidentCall"),
          entry(IncidentRun.class, "IncidentRun"),
          entry(IncidentView.Prevention.class, "IncidentTodo"),
          entry(IncidentView.NotificationClock.class, "IncidentDuty"),
          entry(IncidentView.Obstacle.class, "IncidentObstacle"),
          entry(IncidentView.Signature.class, "IncidentSignature"),
          entry(IncidentEntry.class, "IncidentEntry"),
          entry(ScheduleSummary.class, "ScheduleSummary"),
          entry(ScheduleRequest.class, "ScheduleRequest"),
          entry(ReadinessReport.class, "ReadinessReport"),
          entry(ReadinessReport.Obstacle.class, "Obstacle"),
          entry(LoginIssuer.class, "LoginIssuer"),
          entry(SessionAnswer.class, "SessionAnswer"),
          entry(SignInLink.class, "SignInLink"),
          entry(ScriptLog.class, "ScriptLog"),
          entry(RunPage.class, "RunPage"),
          entry(DecisionRequest.class, "DecisionRequest"),
          entry(AnswerRequest.class, "AnswerRequest"),
          entry(CommandRequest.class, "CommandRequest"),
          entry(ReviewRequest.class, "ReviewRequest"),
          entry(TakeRequest.class, "TakeLockRequest"),
          entry(CloseRequest.class, "CloseBreakerRequest"),
          entry(TemporaryMeasure.class, "TemporaryMeasure"),
          entry(FailureList.class, "FailureList"),
          entry(OpenFailure.class, "Failure"),
          entry(FixOffer.class, "FixOffer"),
          entry(FixAnswer.class, "FixAnswer"),
          entry(FixOrigin.class, "FixOrigin"),
          entry(RunFinding.class, "RunFinding"),
          entry(RunFinding.Measured.class, "FindingSeries"),
          entry(LockSummary.class, "LockSummary"),
          entry(LockSummary.Standing.class, "LockStanding"),
          entry(Breaker.class, "Breaker"),
          entry(Answer.class, "Answer"),
          entry(AlertEntry.class, "AlertEntry"),
          entry(AlertEntry.Case.class, "AlertCase"),
          entry(AlertAnswer.class, "AlertAnswer"),
          entry(Text.class, "Text"));

  private SchemaNames() {}
}
