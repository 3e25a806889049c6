package dev.tasuki.e2e.upgrade;

import static dev.tasuki.e2e.upgrade.ProductClasses.annotatedWith;
import static dev.tasuki.e2e.upgrade.ProductClasses.named;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.protocol.activity.ChoicesRequest;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.approval.ReviewAsked;
import dev.tasuki.protocol.approval.RightsRequest;
import dev.tasuki.protocol.breaker.BreakerNotice;
import dev.tasuki.protocol.breaker.BreakerTold;
import dev.tasuki.protocol.doctor.CheckupReport;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentPosted;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.notice.NoticeRequest;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.protocol.standing.BindingSurvey;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.protocol.standing.StandingWatch;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.runs.standing.StandingNotice;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.slack.blockkit.StartOffer;
import dev.tasuki.slack.run.StepReference;
import dev.tasuki.starter.delayed.DelayedStartWorkflow;
import dev.tasuki.workflows.lock.LockMemo;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.memo.RunLine;
import dev.tasuki.workflows.run.memo.RunMemo;
import dev.tasuki.workflows.run.memo.Waiting;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Where stored values begin, by names that do not depend on those of classes. */
final class StoredRoots {
  private final SortedMap<String, JavaType> roots = new TreeMap<>();

  private StoredRoots() {}

  static SortedMap<String, JavaType> all() {
    StoredRoots all = new StoredRoots();
    annotatedWith(SignedAs.class).forEach(type -> all.add("signed " + Signed.nameOf(type), type));
    annotatedWith(WorkflowInterface.class).forEach(type -> all.workflow(typeOf(type), type));
    all.workflow("run", RunOperations.class);
    annotatedWith(ActivityInterface.class).forEach(all::activities);
    StandardCatalogue.get().all().forEach(all::action);
    Arrays.stream(Kind.values()).forEach(kind -> all.add("kind " + kind.word(), kind.flat()));
    all.untypedActivities();
    all.others();
    all.roots.putAll(files());
    return all.roots;
  }

  /** Those that are kept in files. */
  static SortedMap<String, JavaType> files() {
    StoredRoots files = new StoredRoots();
    files.add("journal line", named("StoredEntry"));
    files.add("journal spool", named("SpooledEntry"));
    files.add("journal head", named("SignedHead.Head"));
    files.add("journal switches", Switchboard.class);
    files.add("doctor report", CheckupReport.class);
    files.add("alert list", named("AlertEntry"));
    files.add("alert ends", named("RecentAlerts.AlertEnd"));
    files.add("alert poll", named("PollReport"));
    files.add("secret file", named("SecretFiles.Head"));
    files.add("snapshot", named("Snapshot"));
    files.add("origin of a copy", Origin.class);
    files.add("server settings", named("LastGoodSettings"));
    return files.roots;
  }

  private void add(String name, Type type) {
    if (roots.put(name, StoredName.typeOf(type)) != null) {
      throw new AssertionError("two roots are named " + name);
    }
  }

  private void call(String name, Type result, Type... arguments) {
    add(name + " result", result);
    for (int i = 0; i < arguments.length; i++) {
      add(name + " argument " + i, arguments[i]);
    }
  }

  private void call(String name, Method method) {
    call(name, method.getGenericReturnType(), method.getGenericParameterTypes());
  }

  private static String typeOf(Class<?> workflow) {
    Method main =
        Arrays.stream(workflow.getMethods())
            .filter(method -> method.isAnnotationPresent(WorkflowMethod.class))
            .findFirst()
            .orElseThrow();
    return explicit(main.getAnnotation(WorkflowMethod.class).name(), main);
  }

  private void workflow(String type, Class<?> workflow) {
    for (Method method : workflow.getMethods()) {
      for (var annotation : method.getAnnotations()) {
        Optional<String> handler =
            switch (annotation) {
              case WorkflowMethod _ -> Optional.of("");
              case SignalMethod it -> Optional.of(" signal " + explicit(it.name(), method));
              case QueryMethod it -> Optional.of(" query " + explicit(it.name(), method));
              case UpdateMethod it -> Optional.of(" update " + explicit(it.name(), method));
              default -> Optional.empty();
            };
        handler.ifPresent(name -> call("workflow " + type + name, method));
      }
    }
  }

  private void activities(Class<?> activities) {
    for (Method method : activities.getMethods()) {
      if (!Modifier.isStatic(method.getModifiers())) {
        ActivityMethod named = method.getAnnotation(ActivityMethod.class);
        call("activity " + explicit(named == null ? "" : named.name(), method), method);
      }
    }
  }

  private static String explicit(String name, Method method) {
    if (name.isEmpty()) {
      throw new AssertionError("Temporal would store the Java name; give a name to " + method);
    }
    return name;
  }

  private void action(ActionContract<?, ?> contract) {
    if (DeclaredAction.of(contract).isEmpty()) {
      call("action " + contract.name(), contract.output(), contract.input());
    }
  }

  private void activity(String name, Class<?> argument, Class<?> result) {
    call("activity " + name, result, argument);
  }

  private void untypedActivities() {
    activity("of an action", ActionCall.class, ActionAnswer.class);
    activity(ActionPhase.LOOK.activityOf("action"), ActionCall.class, Look.class);
    activity(ActionPhase.PROBE.activityOf("action"), ActionCall.class, ProbeAnswer.class);
    add(
        "activity " + ActionPhase.RESERVE.activityOf("action") + " result",
        Execution.Reserved.class);
    add("activity " + ActionPhase.FOLLOW.activityOf("action") + " result", ExecutionReport.class);
    activity(ActivityNames.GATE_POLICY, GateRequest.class, GatePolicy.class);
    activity(ActivityNames.STANDING_CLAIM, StandingClaim.class, StandingClaim.Verdict.class);
    activity(ActivityNames.STANDING_WATCH, StandingWatch.Round.class, StandingWatch.Round.class);
    activity(ActivityNames.STANDING_NOTICE, StandingNotice.class, NoticeTold.class);
    activity(ActivityNames.ANNOUNCE, Announcement.class, Announced.class);
    activity(ActivityNames.TARGET, TargetRequest.class, Target.class);
    activity(ActivityNames.LOCK, LockRequest.class, LockAnswer.class);
    activity(ActivityNames.EVIDENCE, EvidenceRequest.class, EvidenceReference.class);
    activity(ActivityNames.PAGE, PageRequest.class, Paged.class);
    activity(ActivityNames.REVIEW, BrokenGate.class, ReviewAsked.class);
    activity(ActivityNames.CANCELLER, RunReference.class, Canceller.class);

    activity(ActivityNames.SWITCHES, SwitchWait.class, SwitchWaits.class);
    activity(ActivityNames.BREAKER, BreakerNotice.class, BreakerTold.class);
    activity(ActivityNames.NOTICE, NoticeRequest.class, NoticeTold.class);
    activity(ActivityNames.INCIDENT_CARD, IncidentCard.class, IncidentPosted.class);
    activity(ActivityNames.INCIDENT_NOTICE, IncidentDelivery.class, IncidentTold.class);
    activity(ActivityNames.INCIDENT_PAGES, SentPages.class, PageAnswers.class);
    activity(RightsRequest.ACTIVITY, RightsRequest.Sent.class, RightsRequest.Lacking.class);
    activity(ChoicesRequest.ACTIVITY, ChoicesRequest.Call.class, ChoicesRequest.Listed.class);
    activity(BindingSurvey.ACTIVITY, BindingSurvey.Call.class, BindingSurvey.Found.class);
  }

  private void others() {
    call("workflow run", RunOutcome.class, RunInput.class);
    add("failure details", FailureDetails.class);
    add("memo " + RunMemo.WAITING, Waiting.class);
    add("memo " + RunMemo.LINE, RunLine.class);
    add("memo " + DelayedStartWorkflow.REQUESTED, DelayedStart.class);
    add("memo " + LockMemo.KEY, LockMemo.class);
    add("payload label", named("ProofLabel"));
    add("payload reference", named("StoredPayload"));
    add("session", named("SessionTokens.Session"));
    add("slack start offer", StartOffer.class);
    add("slack start plan", named("StartDialog.Shown"));
    add("slack step", StepReference.class);
    add("slack approval request", ApprovalReference.class);
  }
}
