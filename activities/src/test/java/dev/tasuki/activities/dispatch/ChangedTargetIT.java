package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.ChangedInstances;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.ChangedTarget.Scene;
import dev.tasuki.activities.dispatch.ChangedTarget.Then;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.kubernetes.drain.ChangedDrains;
import dev.tasuki.activities.kubernetes.node.ChangedNodes;
import dev.tasuki.activities.shipped.BundledHandlers;
import dev.tasuki.activities.shipped.ShippedHandlers;
import dev.tasuki.activities.shipped.SystemHandlers;
import dev.tasuki.activities.shipped.TypedAwsHandlers;
import dev.tasuki.activities.slack.ChangedChannels;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.trust.Caller;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A target that changes between approval and step: in what the approval facts name the action does
 * not run, in anything else it does. Every action that changes something and has a handler is here,
 * or on a real control plane.
 */
class ChangedTargetIT {
  private static final String ARGO_CD = "ArgocdHandlersIT";
  private static final String ARGO_CD_SYNC = "ArgocdSyncIT";
  private static final String OBJECTS = "ObjectHandlersIT";
  private static final String WORKLOADS = "WorkloadHandlersIT";
  private static final String PODS = "PodHandlersIT";
  private static final String QUARANTINE = "QuarantineHandlersIT";

  /**
   * Where a fake would have to simulate too much of an API server: the test that has it instead.
   */
  private static final SortedMap<String, String> ON_A_REAL_CONTROL_PLANE =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("argocd.end-pause", "ControllersIT"),
              Map.entry("argocd.pause-autosync", ARGO_CD),
              Map.entry("argocd.restore-autosync", "ControllersIT"),
              Map.entry("gitops.merge", "TraceFaultIT"),
              Map.entry("gitops.refresh", "ControllersIT"),
              Map.entry("argocd.resume-autosync", ARGO_CD),
              Map.entry("argocd.rollback", "ArgocdRollbackIT"),
              Map.entry("argocd.sync", ARGO_CD_SYNC),
              Map.entry("argocd.terminate", ARGO_CD_SYNC),
              Map.entry("certmanager.renew", "CertificateHandlersIT"),
              Map.entry("helm.history", "ToolJobsIT"),
              Map.entry("helm.rollback", "ToolJobsIT"),
              Map.entry("kubernetes.apply", OBJECTS),
              Map.entry("kubernetes.csr-decide", "DecideCsrHandlerIT"),
              Map.entry("kubernetes.debug", "ContainerHandlersIT"),
              Map.entry("kubernetes.delete", "DeleteHandlerIT"),
              Map.entry("kubernetes.exec", "ContainerHandlersIT"),
              Map.entry("kubernetes.force-delete-pod", PODS),
              Map.entry("kubernetes.netcheck", "JobHandlersIT"),
              Map.entry("kubernetes.node-logs", "NodeLogsIT"),
              Map.entry("kubernetes.patch", OBJECTS),
              Map.entry("kubernetes.prune-pods", PODS),
              Map.entry("kubernetes.quarantine", QUARANTINE),
              Map.entry("kubernetes.release-pods", QUARANTINE),
              Map.entry("kubernetes.restart", "RestartHandlerIT"),
              Map.entry("kubernetes.rollout", "RolloutHandlerIT"),
              Map.entry("kubernetes.run-job", "JobHandlersIT"),
              Map.entry("kubernetes.scale", WORKLOADS),
              Map.entry("kubernetes.set-field", "SetFieldIT"),
              Map.entry("kubernetes.set-resources", PODS),
              Map.entry("kubernetes.start-cronjob", PODS),
              Map.entry("kubernetes.copy-job", PODS),
              Map.entry("kubernetes.connect", "PodTrafficIT"),
              Map.entry("kubernetes.rotate-secret", "SecretHandlersIT"),
              Map.entry("kubernetes.taint-node", WORKLOADS),
              Map.entry("kubernetes.untaint-node", WORKLOADS),
              Map.entry("mesh.check", "ToolJobsIT"),
              Map.entry("mesh.shift", "MeshRoutesIT")));

  private static final Path REAL =
      Path.of("../tests/activities-tests/src/test/java/dev/tasuki/activities/tests/kubernetes");

  /** The worker's activity, with the handler that the row is about. */
  private record CurrentHandler(AtomicReference<ActionActivity> now) implements DynamicActivity {
    @Override
    public Object execute(EncodedValues arguments) {
      return now.get().execute(arguments);
    }
  }

  private record Believing() implements Credentials {
    @Override
    public Proven checkRun(ActionCall call, Caller caller) {
      return new Proven(false, "ichiro");
    }

    @Override
    public Proven checkChange(ActionCall call, ContractFacts facts, Caller caller) {
      return new Proven(false, "ichiro");
    }
  }

  private static final AtomicReference<ActionActivity> HANDLERS = new AtomicReference<>();

  @AutoClose
  private static final ThroughTemporal TEMPORAL = new ThroughTemporal(new CurrentHandler(HANDLERS));

  static List<ChangedTarget> all() {
    return Stream.of(
            ChangedNodes.cordoned(),
            ChangedNodes.uncordoned(),
            ChangedDrains.all(),
            ChangedRecipients.all(),
            ChangedInstances.all(),
            ChangedChannels.all())
        .flatMap(List::stream)
        .toList();
  }

  static List<ChangedTarget> voided() {
    return all().stream().filter(row -> row.then() instanceof Then.AskedAgain).toList();
  }

  private static List<ActionContract<?, ?>> changing() {
    return StandardCatalogue.get().all().stream()
        .filter(contract -> contract.risk().changes())
        // Its facts differ by operation: CallAwsHandlerTest.
        .filter(contract -> !contract.name().equals("aws.call"))
        // ScriptHandlerTest changes its place, its identity and their details.
        .filter(contract -> !contract.name().equals(RunScript.NAME))
        // The incident checks each command itself, as it stands then.
        .filter(contract -> !contract.name().startsWith("incident."))
        // What a person does rests on no facts that a handler reads.
        .filter(contract -> !contract.name().equals(DoTask.CONTRACT.name()))

        // The sandbox has their fakes, and its ChangedSystemsTest has each of them.
        .filter(contract ->
            SystemHandlers.on(MonitoringApis.NONE, SdkCalls.NONE).stream()
                .noneMatch(handler -> handler.contract().name().equals(contract.name())))
        // DatabaseSessionCases changes its server and its sessions, on real databases.
        .filter(contract -> !contract.name().equals("sql.end-sessions"))
        // GitActionsIT changes each of their facts, on the fakes of the sandbox and on Gitea.
        .filter(contract -> !contract.name().startsWith("git."))
        // InterruptedAwsActionsIT has a row for each of these, and changes each of its facts.
        .filter(contract ->
            Stream.concat(
                    TypedAwsHandlers.on(SdkCalls.NONE, InstantSource.system()).stream(),
                    BundledHandlers.on(SdkCalls.NONE).stream())
                .noneMatch(handler -> handler.contract().name().equals(contract.name())))
        .filter(contract -> !ON_A_REAL_CONTROL_PLANE.containsKey(contract.name()))
        .toList();
  }

  /** What approvers are shown and approve. */
  private static <I extends Record> Look look(ActionHandler<I, ?> handler, ActionCall call) {
    return handler.look(input(handler, call), new RecordingAttempt(call));
  }

  private static <I extends Record> I input(ActionHandler<I, ?> handler, ActionCall call) {
    return Inputs.decode(handler.contract(), call.input());
  }

  private static <I extends Record> void act(ActionHandler<I, ?> handler, ActionCall call) {
    handler.act(input(handler, call), new RecordingAttempt(call));
  }

  /** The call of the step, under the approval of what was there before the change. */
  private static ActionCall approvedBeforeTheChange(ChangedTarget row, Scene scene) {
    assertThat(scene.handler().contract().name()).isEqualTo(row.action());
    ActionCall call = Calls.of(scene.input());
    Look seen = look(scene.handler(), call);
    assertThat(seen.facts())
        .containsOnlyKeys(scene.handler().contract().facts(call.input()).approvalFacts());
    scene.change();
    return Calls.approved(call, Json.tree(seen.facts()));
  }

  private static ActionAnswer run(Scene scene, ActionCall call) {
    HANDLERS.set(
        new ActionActivity(
            new HandlerList(List.of(scene.handler()), Set.of()),
            List.of(),
            new Believing(),
            _ -> {},
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Journal.NONE));
    return TEMPORAL.call(scene.handler().contract().name(), call, ActionAnswer.class);
  }

  private static FailureDetails failureOf(Scene scene, ActionCall call) {
    return ThroughTemporal.failureOf(catchThrowable(() -> run(scene, call)));
  }

  @ParameterizedTest
  @MethodSource("all")
  void whatWasApprovedRunsAndNothingElse(ChangedTarget row) throws IOException {
    try (Scene scene = row.opening().open()) {
      ActionCall call = approvedBeforeTheChange(row, scene);
      switch (row.then()) {
        case Then.AskedAgain(List<String> differences) -> {
          FailureDetails failure = failureOf(scene, call);
          assertThat(failure.code()).isEqualTo(RunbookError.APPROVAL_STALE.id());
          assertThat(failure.messageText().english()).contains(differences);
          assertThat(scene.changes()).isZero();
        }
        case Then.Runs(int changes) -> {
          assertThat(run(scene, call).changed()).isEqualTo(changes > 0);
          assertThat(scene.changes()).isEqualTo(changes);
        }
        case Then.Fails(RunbookError error) -> {
          assertThat(failureOf(scene, call).code()).isEqualTo(error.id());
          assertThat(scene.changes()).isZero();
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("voided")
  void theHandlerItselfComparesOnWhatItIsAboutToChange(ChangedTarget row) throws IOException {
    try (Scene scene = row.opening().open()) {
      ActionCall call = approvedBeforeTheChange(row, scene);

      assertThat(catchThrowable(() -> act(scene.handler(), call)))
          .isInstanceOfSatisfying(
              RunbookException.class,
              refused -> assertThat(refused.error()).isEqualTo(RunbookError.APPROVAL_STALE));
      assertThat(scene.changes()).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource("voided")
  void whatIsApprovedAgainAsItIsNowIsNoLongerStale(ChangedTarget row) throws IOException {
    try (Scene scene = row.opening().open()) {
      ActionCall stale = approvedBeforeTheChange(row, scene);
      SortedMap<String, Object> now = Json.tree(look(scene.handler(), stale).facts());

      act(scene.handler(), Calls.approved(stale, now));
    }
  }

  @Test
  void everyChangingActionThatHasAHandIsHereWithChangesThatRun() {
    assertThat(
            all().stream()
                .filter(row -> row.then() instanceof Then.Runs)
                .map(ChangedTarget::action)
                .distinct())
        .containsExactlyInAnyOrderElementsOf(
            changing().stream().map(ActionContract::name).toList());
  }

  @Test
  void theOthersAreAskedAgainOnARealControlPlane() throws IOException {
    for (String test : new TreeSet<>(ON_A_REAL_CONTROL_PLANE.values())) {
      assertThat(Files.readString(REAL.resolve(test + ".java"))).contains("assertStale(");
    }
    assertThat(ShippedHandlers.unconnected().all())
        .extracting(handler -> handler.contract().name())
        .containsAll(ON_A_REAL_CONTROL_PLANE.keySet());
  }

  @Test
  void everyApprovalFactOfEveryChangingActionIsHereWithAChangeThatVoids() {
    SortedMap<String, List<String>> named = new TreeMap<>();
    SortedMap<String, List<String>> shown = new TreeMap<>();
    for (ActionContract<?, ?> contract : changing()) {
      named.put(contract.name(), contract.approvalFacts().stream().sorted().toList());
      shown.put(
          contract.name(),
          voided().stream()
              .filter(row -> row.action().equals(contract.name()))
              .map(row -> ((Then.AskedAgain) row.then()).differences())
              .flatMap(List::stream)
              .map(difference -> difference.substring(0, difference.indexOf(':')))
              .distinct()
              .sorted()
              .toList());
    }
    assertThat(shown).isEqualTo(named);
    assertThat(named.values()).noneMatch(List::isEmpty);
  }
}
