package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.adding;
import static dev.tasuki.diagnosis.Recordings.causes;
import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.logging;
import static dev.tasuki.diagnosis.Recordings.reported;
import static dev.tasuki.diagnosis.Recordings.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change of a workload is proposed only with a reason to believe that it removes the cause. */
class WorkloadFixesTest {
  private static Snapshot crashing(String line) {
    return logging(reported("password-rejected-restart"), "api", line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          panic: nil map#crash Deployment/api manual
          chown: /data: Permission denied#crash Deployment/api manual
          FATAL: lock file "postmaster.pid" already exists#crash Deployment/api manual
          FATAL: password authentication failed for user "shop"#credentials Deployment/api manual
          ReplyError: WRONGPASS invalid username-password pair#credentials Deployment/api manual
          FATAL: sorry, too many clients already#connection-limit Deployment/api manual
          ERR max number of clients reached#connection-limit Deployment/api manual
          """)
  void aCrashGetsNoRestart(String line, String cause) {
    assertThat(causes(crashing(line))).containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource({"emptyDir,restart", "persistentVolumeClaim,manual"})
  void aLockFileGetsANewPodOnlyIfItEndsWithThePod(String volume, String fix) {
    Snapshot snapshot =
        setting(
            crashing("FATAL: lock file /data/app.lock already exists"),
            "Pod/",
            "/spec/volumes",
            "[{'name':'data','%s':{}}]".formatted(volume));
    snapshot =
        setting(
            snapshot,
            "Pod/",
            "/spec/containers/0/volumeMounts",
            "[{'name':'data','mountPath':'/data'}]");
    assertThat(causes(snapshot)).containsExactly("crash Deployment/api " + fix);
  }

  @ParameterizedTest
  @CsvSource({
    "11:55:00,11:55:10,false",
    "11:57:00,11:57:20,false",
    "11:59:30,11:59:45,true",
    "11:52:00,11:57:00,true"
  })
  void aPodHasRecoveredOnceItOutlivesItsLastRunByFar(String began, String ended, boolean crashes) {
    Snapshot snapshot =
        setting(
            crashing("waiting for the database"), "Deployment/", "/status/availableReplicas", "1");
    snapshot =
        setting(
            snapshot,
            "Pod/",
            "/status/conditions",
            "[{'type':'Ready','status':'True','lastTransitionTime':'2026-12-01T%sZ'}]"
                .formatted(ended));
    snapshot =
        setting(
            snapshot,
            "Pod/",
            "/status/containerStatuses",
            """
            [{'name':'api','ready':true,'restartCount':3,'state':{'running':{'startedAt':'2026-12-01T%2$sZ'}},
              'lastState':{'terminated':{'exitCode':1,'startedAt':'2026-12-01T%1$sZ','finishedAt':'2026-12-01T%2$sZ'}}}]\
            """
                .formatted(began, ended));
    assertThat(causes(snapshot)).hasSize(crashes ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"kubectl,1", "keda,0", "rollouts-controller,0", "kube-green,0"})
  void aWorkloadThatAControllerKeepsAtZeroIsNoCause(String writer, int found) {
    Snapshot snapshot =
        setting(
            reported("flagger-after-promotion"),
            "Deployment/api-primary",
            "/metadata/ownerReferences",
            "[]");
    assertThat(
            causes(
                setting(
                    snapshot,
                    "Deployment/api",
                    "/metadata/managedFields/0/manager",
                    "'" + writer + "'")))
        .hasSize(found);
  }

  @Test
  void anAutoscalerThatIsNotPinnedIsRaised() {
    assertThat(
            causes(
                setting(
                    reported("hpa-pinned"), "HorizontalPodAutoscaler/", "/spec/minReplicas", "2")))
        .containsExactly("autoscaler-at-maximum HorizontalPodAutoscaler/api set-field");
  }

  @ParameterizedTest
  @CsvSource({"4,9", "6,9", "20,20"})
  void anAutoscalerAtItsMaximumNeverGetsALowerOneBack(int applied, String proposed) {
    String scaler = "HorizontalPodAutoscaler/";
    Snapshot full = setting(reported("hpa-pinned"), scaler, "/spec/minReplicas", "2");
    full = setting(full, scaler, "/spec/maxReplicas", "6");
    full = setting(full, scaler, "/lastApplied", "{'spec':{'maxReplicas':" + applied + "}}");

    assertThat(Diagnoser.of(full).causes().getFirst().fix().after()).isEqualTo(proposed);
  }

  @Test
  void everyLimitOfAQuotaThatIsStillTooLowIsListedWithWhatThePodsNeed() {
    String then = "limits.cpu=1,limits.memory=1Gi,pods=1,requests.cpu=1";
    Snapshot full =
        setting(
            Recordings.of("quota.broken"),
            "Deployment/db",
            "/status/conditions/2/message",
            "'exceeded quota: few, requested: %1$s, used: %1$s, limited: %1$s'".formatted(then));
    full =
        setting(
            full,
            "ResourceQuota/",
            "/status/used",
            "{'limits.cpu':'1','limits.memory':'1Gi','pods':'1'}");
    full =
        setting(
            full,
            "ResourceQuota/",
            "/spec/hard",
            "{'limits.cpu':'8','limits.memory':'1Gi','pods':'1'}");
    Cause cause = Diagnoser.of(full).causes().getFirst();

    assertThat(cause.limits())
        .containsExactly(
            new Cause.QuotaLimit("limits.memory", "1Gi", "3072Mi"),
            new Cause.QuotaLimit("pods", "1", "3"));
    assertThat(cause.fix().field()).isEqualTo("/spec/hard");
    assertThat(cause.fix().after())
        .isEqualTo("{\"limits.cpu\":\"8\",\"limits.memory\":\"3072Mi\",\"pods\":\"3\"}");
    assertThat(cause.offer().runbook()).isEqualTo("workload-diagnose");
    assertThat(cause.offer().title().english())
        .isEqualTo("Raise ResourceQuota/few to limits.memory=3072Mi, pods=3");
  }

  @Test
  void aServerWhoseSecondContainerHasEndedIsNotTakenForATask() {
    assertThat(
            causes(setting(reported("tekton-running"), "Pod/", "/spec/restartPolicy", "'Always'")))
        .hasSize(1);
  }

  @Test
  void aQuarantinedPodIsNotDiagnosed() {
    Snapshot snapshot =
        setting(reported("tekton-running"), "Pod/", "/spec/restartPolicy", "'Always'");
    assertThat(
            causes(
                setting(snapshot, "Pod/", "/metadata/labels", "{'tasuki.dev/quarantine':'INC-1'}")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      textBlock =
          """
          plugin type=calico failed (add): no IPs available in pools#pod-addresses Node/node-a manual
          mkdir /run/containerd/sandbox: no space left on device#start-blocked Deployment/api manual
          dial unix /var/run/cilium/cilium.sock: no such file#start-blocked Deployment/api manual
          failed to write to cgroup memory.min: invalid argument#start-blocked Deployment/api roll-back
          """)
  void aSandboxThatFailsIsBlamedOnAReleaseOnlyIfTheMessagePointsAtIt(String message, String cause) {
    assertThat(
            causes(
                editing(
                    reported("cni-no-address-after-release"),
                    "Event/",
                    event -> event.put("message", message))))
        .containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          hosts {~ 192.0.2.7 pay.example.com~ fallthrough~ }#i/o timeout#dependency Deployment/web manual
          rewrite name pay.example.com gateway.example.net#i/o timeout#dependency Deployment/web manual
          rewrite name pay.example.com gateway.example.net#no such host#dns-config ConfigMap/coredns set-field
          """)
  void anOldEntryOfCoreDnsIsBlamedOnlyForAFailedLookup(String entry, String error, String cause) {
    Snapshot snapshot =
        logging(
            Recordings.of("dns-policy.healthy"),
            "web",
            ("ERROR Post https://pay.example.com/v1: " + error + "\n").repeat(3));
    String corefile = ".:53 {\n " + entry.replace('~', '\n') + "\n kubernetes cluster.local\n}\n";
    assertThat(
            causes(
                Recordings.with(
                    snapshot,
                    Json.write(
                        Map.of(
                            "kind",
                            "ConfigMap",
                            "metadata",
                            Map.of("namespace", "kube-system", "name", "coredns"),
                            "data",
                            Map.of("Corefile", corefile))))))
        .containsExactly(cause);
  }

  @Test
  void theReleaseOfAnUnknownOwnerIsBlamedAndLeftToItsTool() {
    Snapshot snapshot = reported("argo-rollout-bad-release");
    for (String set : List.of("ReplicaSet/api-b", "ReplicaSet/api-c")) {
      snapshot = setting(snapshot, set, "/metadata/ownerReferences/0/kind", "'Canary'");
    }
    assertThat(causes(snapshot)).containsExactly("release Canary/api manual");
    assertThat(Diagnoser.of(snapshot).finding().english())
        .contains("template of ReplicaSet/api-ccccccccc");
  }

  @Test
  void nothingIsSaidOfTheReleasesOfPodsWhoseOwnerWasNotRead() {
    Snapshot snapshot =
        setting(
            crashing("panic: nil map"), "Pod/", "/metadata/ownerReferences/0/kind", "'CloneSet'");
    assertThat(Diagnoser.of(snapshot).finding().english())
        .contains("panic: nil map")
        .doesNotContain("release");
  }

  @Test
  void aWorkloadThatLacksPodsForNoKnownReasonIsCountedBesideANamedCause() {
    Diagnose.Output answer =
        Diagnoser.of(
            adding(crashing("panic: nil map"), "Deployment", "cart", "\"spec\":{\"replicas\":2}"));
    assertThat(answer.moreObjects()).containsExactly("Deployment/cart");
    assertThat(answer.moreCauses()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          'f:maxReplicas':{}#helm changed spec.maxReplicas of
          'f:maxReplicas':{},'f:metrics':{}#helm last wrote
          """)
  void theFieldsThatAWriterOwnsAreNotAllCalledChanged(String owned, String said) {
    Snapshot snapshot =
        setting(reported("hpa-pinned"), "HorizontalPodAutoscaler/", "/spec/minReplicas", "2");
    snapshot =
        setting(
            snapshot,
            "HorizontalPodAutoscaler/",
            "/metadata/managedFields",
            "[{'manager':'helm','time':'%s','fieldsV1':{'f:spec':{%s}}}]"
                .formatted(snapshot.at(), owned));
    assertThat(Diagnoser.of(snapshot).finding().english()).contains(said);
  }
}
