package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.logging;
import static dev.tasuki.diagnosis.Recordings.setting;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In the recordings, a safeguard was added to a working system. These tests change that history.
 */
class SafeguardFixesTest {
  private static final String BEFORE_ITS_PODS = "2026-12-26T18:33:05Z";
  private static final String AFTER_ITS_PODS = "2026-12-26T18:33:32Z";
  private static final String WEB_RULE =
      "{'from':[{'podSelector':{'matchLabels':{'app':'web'}}}],'ports':[{'port':5432,'protocol':'TCP'}]}"
          .replace('\'', '"');

  @ParameterizedTest
  @CsvSource({
    "pod-security,Namespace/,must set securityContext.runAsNonRoot=true",
    "webhook,ValidatingWebhookConfiguration/,repair its Service",
    "tainted,Node/n2,toleration with the key team",
    "api-forbidden,Role/,Grant that verb"
  })
  void aSafeguardThatCameWithItsWorkloadIsKept(String fault, String safeguard, String advice) {
    Snapshot added = Recordings.of(fault + ".broken");
    Instant deployed = new Cluster(added).all("Deployment").findFirst().orElseThrow().created();

    assertThat(fix(added).action()).isNotEqualTo(Fix.Action.MANUAL);
    assertThat(advice(editedAt(added, safeguard, deployed))).contains(advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pod-security", "webhook", "tainted"})
  void eventsOrConditionsShowThatAWorkloadRanButItsAgeDoesNot(String fault) {
    Snapshot recorded = Recordings.of(fault + ".broken");
    Snapshot neverRolledOut =
        setting(recorded, "Deployment/db", "/status/conditions/0/reason", "'ReplicaSetUpdated'");

    assertThat(fix(Recordings.denying(recorded, "Event")).action())
        .isEqualTo(fix(recorded).action());
    assertThat(fix(neverRolledOut).action()).isEqualTo(fix(recorded).action());
    assertThat(advice(Recordings.denying(neverRolledOut, "Event"))).isNotEmpty();
  }

  @Test
  void aNodeThatJoinedWithItsTaintKeepsIt() {
    assertThat(
            advice(
                setting(
                    Recordings.of("tainted.broken"),
                    "Node/n2",
                    "/metadata/creationTimestamp",
                    "'2026-12-26T18:47:15Z'")))
        .contains("toleration");
  }

  @ParameterizedTest
  @CsvSource({"cordoned,Node/n2,not recent", "webhook,Validating,repair its Service"})
  void whatHasStoodForDaysIsKept(String fault, String safeguard, String advice) {
    Snapshot recorded = Recordings.of(fault + ".broken");
    assertThat(advice(editedAt(recorded, safeguard, recorded.at().minus(Duration.ofDays(3)))))
        .contains(advice);
  }

  @Test
  void aPolicyThatWasAddedToAWorkingCallIsDeleted() {
    assertThat(fix(policyCreated(AFTER_ITS_PODS)).action()).isEqualTo(Fix.Action.DELETE);
  }

  @Test
  void aPolicyThatCameWithItsPodsKeepsItsRulesAndAdmitsTheCaller() {
    Fix fix = fix(policyCreated(BEFORE_ITS_PODS));

    assertThat(fix.title().english()).isEqualTo("Allow Deployment/web in NetworkPolicy/db");
    assertThat(fix.after()).isEqualTo(fix.before().replaceFirst("]$", "," + WEB_RULE + "]"));
    assertThat(fix.known()).isFalse();
    assertThat(
            Recordings.causes(
                setting(policyCreated(BEFORE_ITS_PODS), fix.object(), fix.field(), fix.after())))
        .noneMatch(cause -> cause.startsWith("network-policy"));
  }

  @Test
  void aWorkloadThatOnlyKnowsTheAddressIsNotAdmitted() {
    assertThat(advice(logging(policyCreated(BEFORE_ITS_PODS), "web", "started")))
        .contains(WEB_RULE);
  }

  @Test
  void aPolicyThatFollowedItsPodsBySecondsIsNotDeleted() {
    assertThat(fix(policyCreated("2026-12-26T18:33:23Z")).after()).contains(WEB_RULE);
  }

  @Test
  void aPolicyThatIsYoungerThanTheErrorsIsNotDeleted() {
    assertThat(fix(policyCreated("2026-12-26T18:33:47Z")).after()).contains(WEB_RULE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          /spec/podSelector#{}
          /spec/podSelector#{'matchLabels':{'tier':'all'}}
          /managedBy#{'tool':'argocd','name':'shop','namespace':'argocd'}
          """)
  void aSharedOrManagedPolicyIsLeftAloneAndANewOneIsSpelledOut(String field, String value) {
    Snapshot snapshot = setting(policyCreated(BEFORE_ITS_PODS), "NetworkPolicy/", field, value);
    assertThat(advice(snapshot))
        .contains(WEB_RULE, "{\"podSelector\":{\"matchLabels\":{\"app\":\"db\"}}");
  }

  @Test
  void blockedEgressIsOpenedToTheBackendAndToDnsTogether() {
    Snapshot closed =
        setting(
            policyCreated(BEFORE_ITS_PODS),
            "NetworkPolicy/",
            "/spec",
            "{'podSelector':{'matchLabels':{'app':'web'}},'policyTypes':['Egress']}");
    Fix fix = fix(closed);

    assertThat(fix.text().english()).contains("Deployment/db on port 5432", "DNS on port 53");
    assertThat(Recordings.causes(setting(closed, fix.object(), fix.field(), fix.after())))
        .noneMatch(cause -> cause.startsWith("network-policy"));
  }

  @ParameterizedTest
  @CsvSource({"1,10m", "21m,7m"})
  void theLimitsThatAQuotaDemandsAreSetWithinItsRoom(String hard, String limit) {
    Fix fix = fix(withItsWorkload(demanding("limits.cpu for: db; limits.memory for: db", hard)));

    assertThat(fix.object() + fix.field())
        .isEqualTo("Deployment/db/spec/template/spec/containers/0/resources/limits");
    assertThat(fix.after()).isEqualTo("{\"cpu\":\"%s\",\"memory\":\"16Mi\"}", limit);
  }

  @ParameterizedTest
  @CsvSource({"db,9m,3m", "istio-proxy,3,1000m", "'db,istio-proxy',3,1000m"})
  void aLimitThatDoesNotFollowFromARequestIsLeftToTheOwner(
      String containers, String hard, String room) {
    assertThat(advice(withItsWorkload(demanding("limits.cpu for: " + containers, hard))))
        .contains(containers.replace(",", ", "), "room for limits.cpu=" + room);
  }

  @Test
  void aQuotaThatWasAddedToAWorkingSystemLosesAllThatItDemands() {
    assertThat(fix(demanding("limits.cpu for: db", "1")).field())
        .isEqualTo("/spec/hard/limits.cpu");
    assertThat(fix(demanding("limits.cpu for: db; limits.memory for: db", "1")).after())
        .isEqualTo("{\"pods\":\"9\"}");
  }

  @Test
  void aQuotaOfZeroIsRaisedOnlyIfTheWorkloadRanBeforeIt() {
    Snapshot banned =
        setting(Recordings.of("quota.broken"), "ResourceQuota/", "/spec/hard/pods", "'0'");

    assertThat(fix(banned).action()).isEqualTo(Fix.Action.RAISE_QUOTA);
    assertThat(advice(withItsWorkload(banned))).contains("allows no pods");
  }

  private static Snapshot demanding(String demands, String cpu) {
    Snapshot refused =
        setting(
            Recordings.of("quota.broken"),
            "Deployment/db",
            "/status/conditions/2/message",
            "'failed quota: few: must specify " + demands + "'");
    return setting(
        refused,
        "ResourceQuota/",
        "/spec/hard",
        "{'pods':'9','limits.cpu':'%s','limits.memory':'1Gi'}".formatted(cpu));
  }

  private static Snapshot withItsWorkload(Snapshot quota) {
    return editedAt(quota, "ResourceQuota/", Instant.parse("2026-12-26T18:30:27Z"));
  }

  private static Snapshot policyCreated(String at) {
    return editing(
        logging(Recordings.of("network-policy.broken"), "web", "ERROR db:5432: timed out"),
        "NetworkPolicy/",
        policy ->
            policy.withObject("/metadata").put("creationTimestamp", at).remove("managedFields"));
  }

  private static Snapshot editedAt(Snapshot snapshot, String id, Instant at) {
    return editing(
        snapshot,
        id,
        object -> {
          object.withObject("/metadata").put("creationTimestamp", at.minusSeconds(1).toString());
          object
              .at("/metadata/managedFields")
              .forEach(entry -> ((ObjectNode) entry).put("time", at.toString()));
        });
  }

  private static Fix fix(Snapshot snapshot) {
    return Diagnoser.of(snapshot).causes().getFirst().fix();
  }

  private static String advice(Snapshot snapshot) {
    assertThat(fix(snapshot).action()).isEqualTo(Fix.Action.MANUAL);
    return fix(snapshot).text().english();
  }
}
