package dev.tasuki.starter.api;

import static java.util.Map.entry;

import dev.tasuki.api.AlertEntry;
import dev.tasuki.api.AnswerRequest;
import dev.tasuki.api.ApiProblem;
import dev.tasuki.api.CloseRequest;
import dev.tasuki.api.CommandRequest;
import dev.tasuki.api.DecisionRequest;
import dev.tasuki.api.DrillAbortRequest;
import dev.tasuki.api.DrillRequest;
import dev.tasuki.api.FreezeRequest;
import dev.tasuki.api.IncidentRequest;
import dev.tasuki.api.Links;
import dev.tasuki.api.LockSummary;
import dev.tasuki.api.LoginIssuer;
import dev.tasuki.api.OpenIncidentRequest;
import dev.tasuki.api.PlanAnswer;
import dev.tasuki.api.ReadinessReport;
import dev.tasuki.api.ReviewRequest;
import dev.tasuki.api.RunPage;
import dev.tasuki.api.RunStateChange;
import dev.tasuki.api.RunSummary;
import dev.tasuki.api.RunbookSummary;
import dev.tasuki.api.ScheduleRequest;
import dev.tasuki.api.ScheduleSummary;
import dev.tasuki.api.SessionAnswer;
import dev.tasuki.api.StartAnswer;
import dev.tasuki.api.StartRequest;
import dev.tasuki.api.SwitchRequest;
import dev.tasuki.api.SwitchesAnswer;
import dev.tasuki.api.TakeRequest;
import dev.tasuki.incident.IncidentCommand;
import dev.tasuki.incident.IncidentEntry;
import dev.tasuki.incident.IncidentOpening;
import dev.tasuki.incident.IncidentPhase;
import dev.tasuki.incident.IncidentRun;
import dev.tasuki.incident.IncidentView;
import dev.tasuki.incident.drill.DrillProgress;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.message.Text;
import dev.tasuki.record.Answer;
import dev.tasuki.record.Person;
import dev.tasuki.record.Target;
import dev.tasuki.run.RunState;
import dev.tasuki.run.RunView;
import dev.tasuki.run.StepView;
import dev.tasuki.starter.alert.AlertAnswer;
import dev.tasuki.storm.Breaker;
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
          entry(RunView.Change.class, "RunChange"),
          entry(RunView.Question.class, "RunQuestion"),
          entry(RunView.Held.class, "HeldStep"),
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
          entry(IncidentView.DutyClock.class, "IncidentDuty"),
          entry(IncidentView.Obstacle.class, "IncidentObstacle"),
          entry(IncidentView.Signature.class, "IncidentSignature"),
          entry(IncidentEntry.class, "IncidentEntry"),
          entry(ScheduleSummary.class, "ScheduleSummary"),
          entry(ScheduleRequest.class, "ScheduleRequest"),
          entry(ReadinessReport.class, "ReadinessReport"),
          entry(ReadinessReport.Obstacle.class, "Obstacle"),
          entry(LoginIssuer.class, "LoginIssuer"),
          entry(SessionAnswer.class, "SessionAnswer"),
          entry(RunPage.class, "RunPage"),
          entry(DecisionRequest.class, "DecisionRequest"),
          entry(AnswerRequest.class, "AnswerRequest"),
          entry(CommandRequest.class, "CommandRequest"),
          entry(ReviewRequest.class, "ReviewRequest"),
          entry(TakeRequest.class, "TakeLockRequest"),
          entry(CloseRequest.class, "CloseBreakerRequest"),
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
