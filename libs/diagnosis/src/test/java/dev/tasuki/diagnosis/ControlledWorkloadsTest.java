package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlledWorkloadsTest {
  private final WrittenCluster cluster = new WrittenCluster().running("api", "").service("api");

  @ParameterizedTest
  @ValueSource(strings = {"", "Deployment/web"})
  void aDeploymentLeadsToFlaggersCopy(String of) {
    cluster
        .idle("web", "")
        .running("web-primary", "")
        .owned("Deployment/web-primary", "Canary/web");
    assertThat(cluster.causes(of)).isEmpty();
    cluster.crashing("web-primary");
    assertThat(cluster.causes(of)).containsExactly("crash Deployment/web-primary manual");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Deployment/api"})
  void aDeploymentLeadsToTheRolloutThatRunsItsPods(String of) {
    cluster
        .idle("api", "")
        .owned("ReplicaSet/api", "Rollout/api")
        .with(
            "Rollout.argoproj.io/api",
            """
            spec: {workloadRef: {kind: Deployment, name: api}},
            status: {phase: Paused, conditions: [{type: Healthy, status: 'False', reason: RolloutHealthy}]}\
            """);
    assertThat(cluster.causes(of)).isEmpty();
    cluster.crashing("api");
    assertThat(cluster.causes(of)).containsExactly("crash Rollout/api manual");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Deployment/mailer"})
  void aScalerIsACauseIfItIsBrokenAndNotIfItHasNoWork(String of) {
    String scaler = "ScaledObject.keda.sh/mail";
    stopMailer()
        .with(
            scaler,
            "spec: {scaleTargetRef: {name: mailer}}, status: {conditions: [{type: Active, status: 'False'}]}");
    assertThat(cluster.causes(of)).isEmpty();
    cluster
        .with(
            scaler,
            "status: {conditions: [{type: Ready, status: 'False', reason: ScaledObjectCheckFailed}]}")
        .event("ScaledObject/mail", "Warning", "1M", "no host setting given");
    assertThat(cluster.causes(of)).containsExactly("autoscaler ScaledObject.keda.sh/mail manual");
    assertThat(cluster.finding(of)).contains("Deployment/mailer has 0 replicas", "no host setting");
    assertThat(cluster.causes("Deployment/api")).isEmpty();
  }

  @Test
  void aPausedScalerExplainsOnlyTheWorkloadThatIsNamed() {
    stopMailer()
        .with(
            "ScaledObject.keda.sh/mail",
            "spec: {scaleTargetRef: {name: mailer}}, status: {conditions: [{type: Paused, status: 'True'}]}");
    assertThat(cluster.causes("")).isEmpty();
    assertThat(cluster.finding("Deployment/mailer")).contains("is paused");
  }

  @Test
  void aReferenceToAMissingWorkloadIsACause() {
    cluster.with(
        "Rollout.argoproj.io/web",
        "spec: {workloadRef: {kind: Deployment, name: wep}}, status: {conditions: [{type: InvalidSpec, status: 'True'}]}");
    assertThat(cluster.finding("")).contains("Deployment/wep, which does not exist");
  }

  @Test
  void theOwnerOfAWorkloadThatServesIsOnlyALead() {
    cluster
        .owned("Deployment/api", "Site/shop")
        .with(
            "Site.example.com/shop",
            "status: {conditions: [{type: BackupReady, status: 'False'}]}");
    assertThat(cluster.causes("Deployment/api")).isEmpty();
    assertThat(cluster.finding("Deployment/api")).contains("BackupReady=False");
  }

  private WrittenCluster stopMailer() {
    return cluster
        .idle(
            "mailer",
            "containers: [{name: main, image: mailer, envFrom: [{secretRef: {name: queue}}]}]")
        .event(
            "Deployment/mailer", "Normal", "9M", "Scaled down replica set mailer-5f from 3 to 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Deployment/mailer"})
  void aConsumerThatWentToZeroIsScaledBack(String of) {
    stopMailer();
    assertThat(cluster.causes(of)).containsExactly("scaled-to-zero Deployment/mailer set-field");
    assertThat(Diagnoser.of(cluster.snapshot(of)).causes().getFirst().fix().after()).isEqualTo("3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "metadata: {annotations: {tasuki.dev/intended: idle}}",
        "metadata: {managedFields: [{manager: tasuki, time: AGO_9M}]}",
        "lastApplied: {spec: {replicas: 0}}"
      })
  void aConsumerThatIsIdleOnPurposeIsNoCause(String fields) {
    stopMailer().with("Deployment/mailer", fields);
    assertThat(cluster.causes("")).isEmpty();
  }

  @Test
  void aConsumerThatWasRenamedIsNoCause() {
    stopMailer()
        .running(
            "sender",
            "containers: [{name: main, image: 'mailer:2', envFrom: [{secretRef: {name: queue}}]}]");
    assertThat(cluster.causes("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "CronJob,suspend,lastScheduleTime",
    "CronWorkflow.argoproj.io,suspend,lastScheduledTime",
    "Schedule.velero.io,paused,lastBackup"
  })
  void aSuspendedScheduleIsACauseIfItWasInUse(String kind, String off, String last) {
    String id = kind + "/backup";
    cluster.with(id, "spec: {schedule: '0 2 * * *', %s: true}", off);
    assertThat(cluster.causes("")).isEmpty();
    assertThat(cluster.finding("")).contains(id + " is suspended");
    cluster.with(id, "status: {%s: AGO_73H}", last);
    assertThat(cluster.causes("")).containsExactly("cronjob " + id + " manual");
    assertThat(cluster.causes("Deployment/api")).isEmpty();
    cluster.crashing("api");
    assertThat(cluster.causes("")).containsExactly("crash Deployment/api manual");
  }

  @Test
  void aSuspendedScheduleDoesNotHoldUpTheRecoveryOfItsNamespace() {
    cluster.with("CronJob/backup", "spec: {suspend: true}, status: {lastScheduleTime: AGO_73H}");
    assertThat(RecoveryCheck.of(cluster.snapshot(""), Instant.EPOCH).gone()).isTrue();
    assertThat(RecoveryCheck.of(cluster.snapshot("CronJob/backup"), Instant.EPOCH).gone())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"9M,1", "70H,0"})
  void aFailedCanaryIsACauseWhileItIsRecentOrItsTargetIsNamed(String age, int causes) {
    cluster
        .idle("web", "")
        .running("web-primary", "")
        .owned("Deployment/web-primary", "Canary/web")
        .with(
            "Canary.flagger.app/web",
            "status: {phase: Failed, conditions: [{type: Promoted, status: 'False', reason: Failed, lastTransitionTime: AGO_%s}]}",
            age);
    assertThat(cluster.causes("")).hasSize(causes);
    assertThat(cluster.causes("Deployment/web"))
        .containsExactly("configuration Canary.flagger.app/web manual");
  }

  @Test
  void aSuspendedCronJobThatIsNamedIsACauseUnlessItIsMarked() {
    cluster.with("CronJob/backup", "spec: {suspend: true}");
    assertThat(cluster.causes("CronJob/backup")).containsExactly("cronjob CronJob/backup manual");
    cluster.with("CronJob/backup", "metadata: {annotations: {tasuki.dev/intended: idle}}");
    assertThat(cluster.causes("CronJob/backup")).isEmpty();
  }
}
