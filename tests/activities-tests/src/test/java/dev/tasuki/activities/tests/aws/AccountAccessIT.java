package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.tasuki.activities.aws.AccountCheckup;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.tests.plugin.ContextUser;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.journal.aws.AwsHttp;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.sdk.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;

class AccountAccessIT {
  private static final String STOP = "ec2 StopInstances instanceIds: [i-00000001]";
  private static final String TOO_LARGE =
      "faults: [{ operation: 'sts:AssumeRole', fault: error, error: PackedPolicyTooLarge, times: 3,"
          + " message: 'Packed policy consumes 118% of allotted space, please use smaller policy.' }]";
  private static final AwsCall READ = AccountUnderTest.call("ec2 DescribeInstances");

  @TempDir Path folder;
  @AutoClose private AccountUnderTest shop;

  @BeforeEach
  void withRoles() throws IOException {
    shop = new AccountUnderTest(folder, AccountUnderTest.ROLES);
    shop.aws.play("answers: [{ operation: '*:Describe*', answer: {} }]");
  }

  private void configure(String keys) throws IOException {
    shop.close();
    shop = new AccountUnderTest(folder, keys);
  }

  private List<String> assumed(String field) {
    return shop.asked("AssumeRole").stream()
        .map(request -> request.parameters().path(field).asText())
        .toList();
  }

  private void refused(String why) {
    assertThatThrownBy(() -> shop.change(STOP))
        .hasMessageContaining(why)
        .hasMessageNotContaining("planted");
    assertThat(shop.asked("StopInstances")).isEmpty();
  }

  @Test
  void readsShareASessionAndAChangeGetsANarrowOneOfTheOtherRole() {
    shop.calls.read(shop.step(), READ);
    shop.calls.read(shop.step(), AccountUnderTest.call("ec2 DescribeVolumes"));
    shop.change(STOP);

    assertThat(assumed("RoleArn"))
        .map(arn -> arn.replaceFirst(".*/", ""))
        .containsExactly("tasuki-read", "tasuki-change");
    assertThat(assumed("ExternalId")).containsExactly("", "planted");
    assertThat(assumed("RoleSessionName")).containsOnly("stop.shop.7f@1b2c3d4e");
    assertThat(assumed("SourceIdentity")).containsOnly("approved-by=aiko");
    assertThat(assumed("Policy").getLast()).contains("ec2:StopInstances", "instance/i-00000001");
    assertThat(shop.asked("StopInstances").getFirst().accessKey())
        .isEqualTo(shop.asked("GetCallerIdentity").getLast().accessKey())
        .isNotIn(shop.key, shop.asked("DescribeInstances").getFirst().accessKey());
  }

  @Test
  void aPolicyThatStsCannotPackGivesWayToOneOfActionsButNeverToNone() {
    shop.aws.play(
        "faults: [{ operation: 'sts:AssumeRole', fault: error, error: PackedPolicyTooLarge, times: 3 }]");
    refused("PackedPolicyTooLarge");

    shop.change(STOP);

    assertThat(assumed("Policy").getLast())
        .contains("ec2:StopInstances")
        .doesNotContain("i-00000001");
  }

  @Test
  void eachFallbackToAWiderPolicyIsLoggedAndTheLastRefusalNamesTheRemedy() {
    shop.calls.read(shop.step(), READ);
    shop.aws.play(TOO_LARGE);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    Logger logger = (Logger) LoggerFactory.getLogger("dev.tasuki.activities.aws.RoleSessions");
    log.start();
    logger.addAppender(log);
    try {
      refused("disableSessionTags");
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list)
        .hasSize(1)
        .allSatisfy(
            line -> assertThat(line.getFormattedMessage()).contains("tasuki-change", "118%"));
  }

  @Test
  void theDoctorSendsTheSessionPoliciesOfARun() {
    var _ = doctorOfChanges();
    assertThat(assumed("Policy"))
        .anyMatch(policy -> policy.contains("ec2:Describe*") && !policy.contains("Terminate"))
        .anyMatch(policy -> policy.contains("instance/i-"));
  }

  @Test
  void theDoctorSaysThatStsCannotPackAPolicy() {
    shop.aws.play(TOO_LARGE);
    assertThat(doctorOfChanges().line()).contains("118%", "disableSessionTags");
  }

  @Test
  void aRunThatDiagnosesNeverAssumesTheRoleThatChanges() {
    shop.mode = Mode.DIAGNOSE;
    shop.calls.rehearse(shop.step(), AccountUnderTest.call(STOP));

    assertThat(assumed("RoleArn")).noneMatch(arn -> arn.contains("change"));
  }

  @Test
  void anExpiredSessionIsReplacedInTheMiddleOfARead() {
    shop.aws.play(
        "faults: [{ operation: 'ec2:DescribeInstances', fault: error, error: RequestExpired, times: 1 }]");
    shop.calls.read(shop.step(), READ);

    assertThat(shop.asked("AssumeRole")).hasSize(2);
  }

  @Test
  void onlyTheRegionsOfTheAccountItsClustersAndGlobalServicesAreReached() {
    shop.calls.read(shop.step(), READ.inRegion("eu-north-1"));
    shop.calls.read(
        shop.step(), AccountUnderTest.call("health DescribeEvents").inRegion("us-east-1"));

    assertThatThrownBy(() -> shop.calls.read(shop.step(), READ.inRegion("us-east-1")))
        .hasMessageContaining("allows eu-west-1, eu-north-1");
    assertThatThrownBy(
            () -> shop.calls.read(shop.step(), READ.inAccount("shop").inRegion("cn-north-1")))
        .hasMessageContaining("was not sent to the region");
  }

  @Test
  void anotherAccountThanTheApprovedOneIsNotChanged() {
    shop.approvedId = "210987654321";
    refused("meant for account 210987654321");

    shop.approvedId = shop.key;
    shop.aws.play(
        "faults: [{ operation: 'sts:GetCallerIdentity', fault: altered, set: { Account: '210987654321' } }]");
    refused("the credentials of \"shop\" are those of");
  }

  @Test
  void withoutRolesTheKeysChangeAndRotatedOnesAreCheckedAnew() throws IOException {
    configure("");
    shop.change("ec2 StartInstances instanceIds: [i-00000001]");
    assertThat(shop.aws.requests())
        .map(AwsRequest::action)
        .containsExactly("GetCallerIdentity", "StartInstances");

    shop.key = "210987654321";
    refused("are those of");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults: [{ operation: 'sts:AssumeRole', fault: error, error: SignatureDoesNotMatch, message: planted }]",
        "faults: [{ operation: 'sts:GetCallerIdentity', fault: lost-answer }]",
        "answers: [{ operation: 'sts:AssumeRole', answer: {} }]",
        "answers: [{ operation: 'sts:GetCallerIdentity', answer: {} }]"
      })
  void withoutAGoodAnswerOfStsNothingIsSent(String scenario) {
    shop.aws.play(scenario);
    refused("for want of credentials");
  }

  @Test
  void anAccountThatIsProtectedOrOnlyReadIsNotChanged() throws IOException {
    configure("protected: true");
    refused("which tasuki.yml protects");

    configure("read: { role: 'arn:aws:iam::123456789012:role/r' }");
    refused("none that changes");
  }

  private Diagnosis doctorOfChanges() {
    return doctorOfChanges(List.of("node-replace"));
  }

  private Diagnosis doctorOfChanges(List<String> ids) {
    Account account = shop.configuration.accounts().lastEntry().getValue();
    Library library = Library.load(List.of(), StandardCatalogue.get());
    List<PinnedRunbook> runbooks =
        ids.stream().map(id -> library.find(id).orElseThrow().pin()).toList();
    return new AccountCheckup(
            account,
            shop.accounts,
            () -> new LeastRights(shop.configuration, account, runbooks),
            Locale.ENGLISH)
        .look()
        .getLast();
  }

  @Test
  void theDoctorNamesWhatARoleLacksOrSaysThatItCannotTell() {
    String decided =
        """
        answers:
          - operation: iam:SimulatePrincipalPolicy
            when: { PolicySourceArn: "arn:aws:iam::123456789012:role/ops/tasuki-change" }
            answer: { EvaluationResults: [{ EvalActionName: "${request.ActionNames.0}", EvalDecision: %s }] }
        """;
    assertThat(doctorOfChanges())
        .matches(Diagnosis::unanswered)
        .extracting(Diagnosis::text)
        .asString()
        .contains("were not checked");

    shop.aws.play(decided.formatted("implicitDeny"));
    assertThat(doctorOfChanges())
        .matches(Diagnosis::wrong)
        .extracting(Diagnosis::text)
        .isEqualTo("lacks autoscaling:TerminateInstanceInAutoScalingGroup; needed by node-replace");

    shop.aws.play(decided.formatted("allowed"));
    assertThat(doctorOfChanges().text()).contains("may do all");
  }

  @Test
  void aRightThatOnlyOneOfTwoRunbooksLacksIsWrong() {
    shop.aws.play(
        """
        answers:
          - operation: iam:SimulatePrincipalPolicy
            answer: { EvaluationResults: [{ EvalActionName: "autoscaling:TerminateInstanceInAutoScalingGroup", EvalDecision: allowed }] }
        """);

    assertThat(doctorOfChanges(List.of("node-replace", "db-failover")))
        .matches(Diagnosis::wrong)
        .extracting(Diagnosis::text)
        .asString()
        .contains("rds:FailoverDBCluster")
        .endsWith("; needed by db-failover");
  }

  private String inAnAction(ContextUser.Use use) {
    return ContextUser.run(new ConfiguredClusters(new TreeMap<>()), shop.calls, shop.step(), use);
  }

  @Test
  void anOwnActionsSdkGetsTheRoleThatChangesOnlyInApply() throws IOException {
    shop.close();
    shop = new AccountUnderTest(FakeAwsSetup.beforeMoto(), folder, AccountUnderTest.ROLES);
    List<String> callers = new ArrayList<>();

    String output =
        inAnAction((context, _) -> {
          Context.AwsCredentials given = context.aws().credentials();
          String token = given.sessionToken().orElseThrow();
          try (StsClient sts =
              StsClient.builder()
                  .httpClientBuilder(AwsHttp.builder(Outbound.UNSET))
                  .region(Region.of(context.aws().region()))
                  .endpointOverride(given.endpoint().orElseThrow())
                  .credentialsProvider(() ->
                      AwsSessionCredentials.create(
                          given.accessKeyId(), given.secretAccessKey(), token))
                  .build()) {
            callers.add(sts.getCallerIdentity().arn().replaceFirst(".*/tasuki-", ""));
          }
          return given.secretAccessKey() + " " + token;
        });

    assertThat(output).contains("[secret] [secret]");
    assertThat(callers)
        .containsExactly("read/stop.shop.7f@1b2c3d4e", "change/stop.shop.7f@1b2c3d4e");
    assertThat(assumed("SourceIdentity")).containsOnly("approved-by=aiko");
    assertThat(assumed("Policy")).allMatch(policy -> policy.contains("sqs:CreateQueue"));
    assertThat(
            inAnAction((context, applies) -> {
              if (applies) {
                context.aws().change("sqs", "CreateQueue", Map.of("queueName", "own-action"));
              }
              return context.aws().readAll("sqs", "ListQueues", Map.of(), 100).toString();
            }))
        .contains("/own-action");
  }

  @Test
  void anOwnActionChangesOnlyInApplyAndOnlyTheApprovedAccount() {
    Map<String, Object> stop = AccountUnderTest.call(STOP).params();
    shop.approvedId = "210987654321";

    assertThatThrownBy(() ->
            inAnAction((context, _) -> context.aws().read("ec2", "StopInstances", stop).toString()))
        .hasMessageContaining("can change something");
    assertThatThrownBy(() ->
            inAnAction(
                (context, _) -> context.aws().change("ec2", "StopInstances", stop).toString()))
        .hasMessageContaining("only apply");
    assertThatThrownBy(() -> inAnAction((context, _) -> context.aws().credentials().accessKeyId()))
        .hasMessageContaining("meant for account");
    assertThatThrownBy(() ->
            inAnAction(
                (context, _) -> context.aws().inRegion("us-west-2").credentials().accessKeyId()))
        .hasMessageContaining("allows eu-west-1");
    assertThat(shop.asked("StopInstances")).isEmpty();
  }
}
