package dev.tasuki.catalogue.aws.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the tests of the shipped runbooks, which run these reads too, cannot see. */
final class ComposedReadTest implements AwsReads {
  private static final Instant NOW = Instant.parse("2026-11-22T09:00:00Z");

  private final Map<String, String> answers = new HashMap<>();
  private final Map<String, RunbookError> errors = new HashMap<>();
  private final List<ReadMetric.Input> metrics = new ArrayList<>();
  private double lag = 18.5;

  @Override
  public Instant now() {
    return NOW;
  }

  /** Like AWS, it rejects parameters that the operation does not have. */
  @Override
  public JsonNode pages(ComposedRequest.Call call, String region, Map<String, ?> params) {
    assertFits(call.service(), call.operation(), params);
    assertThat(region).isEqualTo("eu-west-1");
    if (errors.containsKey(call.name())) {
      throw new RunbookException(errors.get(call.name()), "refused");
    }
    return Json.read(answers.getOrDefault(call.name(), "{}").replace('\'', '"'), JsonNode.class);
  }

  @Override
  public ReadMetric.Output metric(ComposedRequest.Metric metric, ReadMetric.Input input) {
    metrics.add(input);
    return new ReadMetric.Output(true, lag, lag, lag, lag, lag, List.of(), List.of());
  }

  @Override
  public Optional<RunbookError> refusal(RuntimeException thrown) {
    return thrown instanceof RunbookException e ? Optional.of(e.error()) : Optional.empty();
  }

  private static void assertFits(String service, String operation, Object params) {
    ContractFacts facts = new ComposedRequest.Call("", service, operation).facts();
    assertThat(
            AnswerCompletion.complete(
                    facts.schema().input("params").orElseThrow().type(),
                    new TreeMap<>(),
                    Json.tree(params))
                .flaws())
        .isEmpty();
  }

  private ReadDatabase.Output database(String engine, Duration maxBackupAge) {
    answers.put(
        "cluster",
        "{'dbClusters': [{'engine': '%s', 'latestRestorableTime': '2026-11-22T07:30:00Z'}]}"
            .formatted(engine));
    answers.putIfAbsent(
        "members",
        "{'dbInstances': [{'dbInstanceIdentifier': 'b', 'dbInstanceStatus': 'available'}]}");
    return ComposedRead.DATABASE.read(
        new ReadDatabase.Input("orders", true, "", maxBackupAge, "eu-west-1"), this);
  }

  @ParameterizedTest
  @CsvSource({
    "aurora-postgresql, AWS/RDS, AuroraReplicaLag, 18",
    "docdb, AWS/DocDB, DBInstanceReplicaLag, 18",
    "neptune, AWS/Neptune, ClusterReplicaLag, 18",
    "postgres, AWS/RDS, ReplicaLag, 18500"
  })
  void eachEngineHasItsOwnMetricAndUnitOfLag(
      String engine, String namespace, String metric, long millis) {
    assertThat(database(engine, Duration.ofHours(1)).lagMillis()).isEqualTo(millis);
    assertThat(metrics.getFirst())
        .extracting(ReadMetric.Input::namespace, ReadMetric.Input::metric, ReadMetric.Input::region)
        .containsExactly(namespace, metric, "eu-west-1");
  }

  @Test
  void stoppedReplicationAndAnOldBackupAreRisks() {
    assertThat(database("mysql", Duration.ofHours(2)).risks()).isEmpty();
    lag = -1;

    ReadDatabase.Output found = database("mysql", Duration.ofHours(1));

    assertThat(found.risks()).containsExactly("unknown-lag", "no-backup");
    assertThat(found.lagInWords().in(Locale.JAPANESE)).isEqualTo("遅延は不明");
  }

  @Test
  void aListOfMembersThatWasCutFailsTheRead() {
    answers.put("members", "{'truncated': true}");

    assertThatThrownBy(() -> database("mysql", Duration.ofHours(1)))
        .hasMessageContaining("DescribeDBInstances lists more than 1000");
  }

  private ReadAuditRecording.Output audit() {
    answers.put("status", "{'isLogging': true}");
    return ComposedRead.AUDIT_RECORDING.read(
        new ReadAuditRecording.Input("main", "", "", true, "eu-west-1"), this);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | {'eventSelectors': [{'includeManagementEvents': true, 'readWriteType': 'WriteOnly', 'dataResources': []}]}
          false | {'eventSelectors': [{'includeManagementEvents': true, 'readWriteType': 'ReadOnly'}]}
          true  | {'advancedEventSelectors': [{'fieldSelectors': [{'equalsValue': ['Management']}, {'field': 'eventSource', 'notEquals': ['kms']}]}]}
          false | {'advancedEventSelectors': [{'fieldSelectors': [{'equalsValue': ['Management'], 'notEquals': []}, {'equalsValue': ['true']}]}]}
          """)
  void managementEventsCountIfChangesAreAmongThem(boolean recorded, String selectors) {
    answers.put("selectors", selectors);

    ReadAuditRecording.Output found = audit();

    assertThat(found.faults().contains("no-management-events")).isNotEqualTo(recorded);
    assertFits("cloudtrail", "PutEventSelectors", found.selectors());
    assertThat(Json.write(found.selectors())).doesNotContain("[]");
  }

  @Test
  void aSelectorThatLeavesOutManagementEventsStillSaysSo() {
    answers.put("selectors", "{'eventSelectors': [{'includeManagementEvents': false}]}");

    assertThat(Json.write(audit().selectors())).contains("{\"includeManagementEvents\":false}");
  }

  @Test
  void throttlingIsNeitherAFaultOfTheTrailNorAMissingRecord() {
    errors.putAll(
        Map.of("settings", RunbookError.TARGET_THROTTLED, "past", RunbookError.TARGET_THROTTLED));

    assertThatThrownBy(this::audit).hasMessageContaining("refused");
    assertThatThrownBy(() ->
            ComposedRead.RULE_DRIFT.read(
                new ReadRuleDrift.Input("sg-1", NOW, "", "eu-west-1"), this))
        .hasMessageContaining("refused");
  }

  private PlanRuleFix.Output fix(String resource, String rule) {
    return ComposedRead.RULE_FIX.read(
        new PlanRuleFix.Input(
            resource, rule, List.of("in 1000 deny -1 0 0 ::/0", "10.0.0.0/16 igw-1")),
        this);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sg-1  | in icmp -1 -1 pl-1          | fromPort:-1,ipProtocol:icmp,prefixListIds:[{prefixListId:pl-1}],toPort:-1
          sg-1  | out 50 0 0 ::/0             | {ipProtocol:50,ipv6Ranges:[{cidrIpv6:::/0}]}
          acl-1 | in 100 allow 17 53 53 ::/0  | ipv6CidrBlock:::/0,networkAclId:acl-1,portRange:{from:53,to:53}
          rtb-1 | 10.0.0.0/1 vpce-1           | destinationCidrBlock:10.0.0.0/1,routeTableId:rtb-1,vpcEndpointId:vpce-1
          rtb-1 | pl-1 eigw-1                 | destinationPrefixListId:pl-1,egressOnlyInternetGatewayId:eigw-1
          """)
  void aLineBecomesARequestThatEc2Takes(String resource, String rule, String fields) {
    PlanRuleFix.Output fix = fix(resource, rule);

    assertFits("ec2", fix.operation(), fix.request());
    assertThat(Json.write(fix.request()).replace("\"", "")).contains(fields);
    assertThat(fix.replaces()).isEmpty();
  }

  @Test
  void aLineOfAnotherKindIsRefusedWithTheFormThatIsExpected() {
    assertThatThrownBy(() -> fix("acl-1", "in tcp 22 22 sg-2"))
        .hasMessageContaining("in|out NUMBER allow|deny");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | 'tags': [{'key': 'Environment', 'value': 'preprod'}]
          true  | 'tags': [{'key': 'app/Environment', 'value': 'Production'}]
          true  | 'tags': [{'key': 'karpenter.sh/nodepool', 'value': 'gpu'}]
          true  | 'tags': [{'key': 'tasuki:keep', 'value': ''}]
          true  | 'instanceLifecycle': 'spot'
          true  | 'networkInterfaces': [{'attachment': {'deviceIndex': 0, 'attachTime': '2025-01-01T00:00:00Z'}}]
          false | 'networkInterfaces': [{'attachment': {'deviceIndex': 1, 'attachTime': '2025-01-01T00:00:00Z'}}]
          """)
  void aRecentInstanceIsSparedIfStoppingItWouldFailOrDoHarm(boolean spared, String fields) {
    answers.put(
        "running",
        """
        {'reservations': [{'instances': [{'instanceId': 'i-old', 'launchTime': '2026-01-01T00:00:00Z'},
          {'instanceId': 'i-1', 'instanceType': 'p3.8xlarge', 'rootDeviceType': 'ebs', 'launchTime': '%s', %s}]}]}
        """
            .formatted(NOW, fields));
    var input = new ReadRecentInstances.Input(List.of("p3.8xlarge"), NOW, "eu-west-1");

    assertThat(ComposedRead.RECENT_INSTANCES.read(input, this).instances())
        .containsExactly(new ReadRecentInstances.Instance("i-1", "i-1 p3.8xlarge", "", spared));
  }

  @ParameterizedTest
  @CsvSource({
    "quota, Failed, Could not launch Spot Instances. MaxSpotInstanceCountExceeded",
    "spot, Failed, Could not launch Spot Instances. UnfulfillableCapacity",
    "addresses, Failed, There are not enough free addresses in subnet subnet-1",
    "key, Cancelled, Client.InternalError: Client error on launch",
    "other, Successful, ''"
  })
  void onlyTheNewestLaunchThatHasEndedNamesTheCause(String cause, String status, String message) {
    answers.put(
        "activities",
        """
        {'truncated': true, 'activities': [{'description': 'Launching a new EC2 instance', 'statusCode': 'InProgress'},
          {'description': 'Terminating EC2 instance', 'statusCode': 'Successful'},
          {'description': 'Launching a new EC2 instance', 'statusCode': '%s', 'statusMessage': '%s'},
          {'description': 'Launching a new EC2 instance', 'statusCode': 'Failed', 'statusMessage': 'The key pair does not exist'}]}
        """
            .formatted(status, message));

    var found =
        ComposedRead.LAUNCH_FAILURE.read(new ReadLaunchFailure.Input("web", "eu-west-1"), this);

    assertThat(found.cause()).isEqualTo(cause);
    assertThat(found.error()).isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          denied|"Effect":"Deny","Principal":"*","Action":"backup:start*","Resource":"arn:aws:backup:*"
          denied|"Effect":"Deny","Principal":{"AWS":["*"]},"NotAction":"backup:Get*","Resource":["*"]
          unknown|"Effect":"Deny","Principal":{"AWS":"111122223333"},"Action":"*","Resource":"*"
          unknown|"Effect":"Deny","NotPrincipal":{"AWS":"111122223333"},"Action":"*","Resource":"*"
          unknown|"Effect":"Deny","Principal":"*","Action":"*","Resource":"*","Condition":{"Bool":{"aws:SecureTransport":"false"}}
          unknown|"Effect":
          not-denied|"Effect":"Deny","Principal":"*","Action":"*","Resource":"arn:aws:ec2:*::snapshot/*"
          not-denied|"Effect":"Deny","Principal":"*","Action":["backup:StartCopyJob"],"Resource":"*"
          not-denied|"Effect":"Allow","Principal":"*","Action":"backup:StartRestoreJob","Resource":"*"
          """)
  void aRestoreIsDeniedOnlyByAStatementThatSurelyApplies(String access, String statement) {
    answers.put("policy", Json.write(Map.of("policy", "{\"Statement\":{" + statement + "}}")));
    ReadRestoreAccess.Input input =
        new ReadRestoreAccess.Input(
            "daily", "arn:aws:backup:eu-west-1:111122223333:recovery-point:1", "eu-west-1");

    assertThat(ComposedRead.RESTORE_ACCESS.read(input, this).access()).isEqualTo(access);
  }
}
