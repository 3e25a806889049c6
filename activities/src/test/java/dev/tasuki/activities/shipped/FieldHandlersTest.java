package dev.tasuki.activities.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.object.FieldHandler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A handler that changes a cluster asks who controls the fields, or has a reason not to. */
class FieldHandlersTest {
  private static final Map<String, List<String>> NEED_NOT_ASK =
      Map.of(
          "No chart or manifest describes the state of a node or of a single pod.",
          List.of(
              "CordonNodeHandler",
              "UncordonNodeHandler",
              "TaintNodeHandler",
              "UntaintNodeHandler",
              "DrainNodeHandler",
              "ForceDeletePodHandler",
              "PrunePodsHandler",
              "QuarantinePodsHandler",
              "ReleasePodsHandler"),
          "It runs a program, and changes no field of what is deployed.",
          List.of(
              "DebugHandler",
              "ExecHandler",
              "NetCheckHandler",
              "TestConnectionHandler",
              "NodeLogsHandler",
              "RunJobHandler",
              "StartCronJobHandler",
              "CopyJobHandler",
              "CheckMeshHandler",
              "HelmHistoryHandler"),
          "It refuses what a controller owns, and must not compare or show a value.",
          List.of("RotateSecretHandler"),
          "It leaves a request for a controller, in a field that no manifest has.",
          List.of(
              "DecideCsrHandler",
              "RenewCertificateHandler",
              "SyncApplicationHandler",
              "TerminateOperationHandler",
              "RollBackApplicationHandler"),
          "It sets no field, and runbooks delete an object so that its controller makes it anew.",
          List.of("DeleteObjectHandler"),
          "Helm makes the change itself, and so owns the fields.",
          List.of("HelmRollbackHandler"),
          "It asks by itself whether a pause of auto-sync would hold, or ends that pause.",
          List.of(
              "PauseAutosyncHandler",
              "ResumeAutosyncHandler",
              "EndPauseHandler",
              "RestoreAutosyncHandler"));

  @Test
  void everyHandlerThatChangesAClusterIsAFieldHandlerOrIsListed() {
    List<String> others =
        ShippedHandlers.unconnected().all().stream()
            .filter(handler ->
                handler.getClass().getPackageName().startsWith("dev.tasuki.activities.kubernetes"))
            .filter(handler ->
                handler instanceof PreparingHandler && !(handler instanceof FieldHandler))
            .map(handler -> handler.getClass().getSimpleName())
            .toList();

    assertThat(others)
        .containsExactlyInAnyOrderElementsOf(
            NEED_NOT_ASK.values().stream().flatMap(List::stream).toList());
  }
}
