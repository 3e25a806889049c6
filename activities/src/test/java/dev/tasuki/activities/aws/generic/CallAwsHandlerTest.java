package dev.tasuki.activities.aws.generic;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.answer.AwsAnswers;
import dev.tasuki.catalogue.aws.CallAws.Input;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CallAwsHandlerTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
  private static final Input DELETE =
      input("dynamodb", "DeleteTable", Map.of("tableName", "orders"));
  private static final Input RESTORE =
      input("dynamodb", "RestoreTableToPointInTime", Map.of("targetTableName", "orders"));
  private static final String NOT_FOUND = "ResourceNotFoundException";

  @AutoClose private final QueuedAws aws = new QueuedAws();
  private final CallAwsHandler handler =
      new CallAwsHandler(
          aws.calls(),
          new ParameterSecrets(
              Map.of("shop", List.of("secret:env/LISTED")),
              Secrets.of(Map.of("LISTED", "hush", "OTHER", "other"))),
          InstantSource.fixed(NOW));

  private static Input input(String service, String operation, Map<String, Object> params) {
    return new Input(service, operation, params, "", 3, false, "");
  }

  private static ActionCall call(Input input) {
    return Calls.of(Json.tree(input));
  }

  private String act(Input input) {
    return Json.write(handler.act(input, new RecordingAttempt(call(input))).output())
        .replace('"', '\'');
  }

  /** The attempt after one that fails. */
  private Attempt after(Input input, ActionCall call) {
    RecordingAttempt failed = new RecordingAttempt(call);
    assertThatThrownBy(() -> handler.act(input, failed))
        .isInstanceOfAny(AwsError.class, NoAwsAnswer.class);
    return new RecordingAttempt(Calls.repeated(Calls.hinted(call, failed.lastProgress())));
  }

  private static String table(String id, long ageSeconds) {
    return "{'Table':{'TableName':'orders','TableId':'%s','CreationDateTime':%d}}"
        .formatted(id, NOW.getEpochSecond() - ageSeconds);
  }

  @Test
  void aListSaysThatItWasCutAndNamesEachRequest() {
    aws.then(200, "{'clusters':['a','b'],'nextToken':'1'}").then(200, "{'clusters':['c','d']}");
    assertThat(act(input("eks", "ListClusters", Map.of())))
        .contains(
            "'clusters':['a','b','c']",
            "'truncated':true",
            "'requestIds':['request-1','request-2']");
  }

  @Test
  void aListThatHasToBeCompleteFailsWhereItIsCut() {
    Input complete = new Input("eks", "ListClusters", Map.of(), "", 3, true, "");
    aws.then(200, "{'clusters':['a','b','c']}")
        .then(200, "{'clusters':['a','b','c'],'nextToken':'1'}");
    assertThat(act(complete)).contains("'clusters':['a','b','c']");
    assertThatThrownBy(() -> act(complete)).hasMessageContaining("lists more than 3 items");
  }

  @Test
  void secretsAreRemovedFromAnswersAndOperationsThatGiveThemAreRefused() {
    assertRefused(
        RunbookError.INPUT_INVALID,
        () -> act(input("secretsmanager", "GetSecretValue", Map.of("secretId", "a"))));
    assertThat(aws.asked()).isEmpty();
    aws.then(
        200,
        "{'taskDefinition':{'containerDefinitions':[{'environment':[{'name':'KEY','value':'hush'}]}]}}");
    Input describe = input("ecs", "DescribeTaskDefinition", Map.of("taskDefinition", "a"));
    assertThat(act(describe)).contains("KEY").doesNotContain("hush");
    // Also without the type, which ends where shapes recurse.
    AwsCall plain = AwsCall.of("ecs", describe.operation(), describe.params());
    AwsAnswer whole = aws.calls().read(new RecordingAttempt(call(describe)), plain);
    ObjectNode shown = Json.mapper().valueToTree(whole.fields());
    AwsAnswers.show("ecs", describe.operation(), shown);
    assertThat(shown.toString()).contains("KEY").doesNotContain("hush");
  }

  private Alterations altered(Input input, Map<String, Object> written) {
    AlterationLog log = new AlterationLog();
    Map<String, Object> with = new TreeMap<>(written);
    with.putAll(Map.of("service", input.service(), "operation", input.operation()));
    var attempt =
        new RecordingAttempt(Json.convert(withInput(call(input), with), ActionCall.class));
    return log.in(Json.tree(log.during(() -> handler.act(input, attempt)).output()));
  }

  private static Map<String, Object> withInput(ActionCall call, Map<String, Object> input) {
    Map<String, Object> fields = Json.tree(call);
    fields.put("input", input);
    return fields;
  }

  @Test
  void aRemovedSecretIsReportedSoThatItsAbsenceIsNotWrittenBack() {
    aws.then(
        200,
        "{'taskDefinition':{'containerDefinitions':[{'name':'a'},{'environment':[{'name':'KEY','value':'hush'}]}]}}");
    assertThat(
            altered(
                input("ecs", "DescribeTaskDefinition", Map.of("taskDefinition", "a")), Map.of()))
        .isEqualTo(
            Alterations.at(
                List.of("taskDefinition", "containerDefinitions", "1", "environment", "0", "value"),
                Alteration.Kind.MASKED));
  }

  @Test
  void aTruncatedListIsReportedUnlessItHasAsManyItemsAsTheStepAskedFor() {
    Input list = input("ecs", "ListClusters", Map.of());
    aws.then(200, "{'clusterArns':[" + "'a',".repeat(list.limit()) + "'b']}");
    assertThat(altered(list, Map.of()))
        .isEqualTo(Alterations.at(List.of("clusterArns"), Alteration.Kind.INCOMPLETE));
    assertThat(altered(list, Map.of("limit", list.limit()))).isEqualTo(Alterations.NONE);
  }

  @Test
  void headersThatLetSomebodyInAreRemovedFromAnswers() {
    aws.then(
        200,
        "{'SampledRequests':[{'Request':{'Headers':[{'Name':'Cookie','Value':'hush'},"
            + "{'Name':'authorization','Value':'hush'},{'Name':'User-Agent','Value':'seen'}]}}]}");
    assertThat(act(input("wafv2", "GetSampledRequests", Map.of())))
        .contains("Cookie", "seen")
        .doesNotContain("hush");
    aws.then(200, "{'httpMethod':'seen','requestParameters':{'x-api-key':'hush'}}");
    Map<String, Object> method = Map.of("restApiId", "a", "resourceId", "b", "httpMethod", "GET");
    assertThat(act(input("apigateway", "GetIntegration", method)))
        .contains("seen")
        .doesNotContain("hush");
    aws.then(200, "{'items':[{'description':'seen','requestParameters':{'x-api-key':'hush'}}]}");
    assertThat(act(input("apigatewayv2", "GetIntegrations", Map.of("apiId", "a"))))
        .contains("seen")
        .doesNotContain("hush");
    aws.then(
        200, "{'Targets':[{'Id':'seen','HttpParameters':{'QueryStringParameters':{'k':'hush'}}}]}");
    assertThat(act(input("events", "ListTargetsByRule", Map.of("rule", "a"))))
        .contains("seen")
        .doesNotContain("hush");
  }

  @Test
  void onlyAListedSecretIsSentAndNoErrorQuotesIt() {
    Function<String, Input> put =
        name ->
            input(
                "secretsmanager",
                "PutSecretValue",
                Map.of("secretId", "a", "secretString", "secret:env/" + name));
    aws.then(200, "{}").then(200, "{}").thenError(400, "InvalidParameterException", "hush is bad");
    assertRefused(RunbookError.SECRET_UNRESOLVED, () -> act(put.apply("OTHER")));
    assertThatThrownBy(() -> act(put.apply("LISTED"))).hasMessage("*** is bad");
    assertThat(aws.asked()).hasSize(3).last().asString().contains("\"hush\"");
  }

  @Test
  void anotherResourceOrAccountThanTheApprovedOneIsNotChanged() {
    aws.then(200, table("first", 0)).then(200, table("second", 0));
    Look look = handler.look(DELETE, new RecordingAttempt(call(DELETE)));
    assertThat(look.facts()).isEqualTo(Map.of("account", "shop", "table", "first"));
    assertThat(look.fidelity()).isEqualTo(Fidelity.NONE);
    for (Object facts : List.of(look.facts(), Map.of("account", "bank", "table", "second"))) {
      RecordingAttempt approved =
          new RecordingAttempt(Calls.approved(call(DELETE), Json.tree(facts)));
      assertRefused(RunbookError.APPROVAL_STALE, () -> handler.act(DELETE, approved));
      assertThat(approved.fences()).isZero();
    }
  }

  @Test
  void whatIsGoneIsThisStepsChangeAfterALostAnswerButNotAfterARefusal() {
    aws.then(200, table("first", 0)).then(HttpExchange::close).thenError(400, NOT_FOUND, "");
    ActionCall approved =
        Calls.approved(call(DELETE), Json.tree(Map.of("account", "shop", "table", "first")));
    Attempt second = after(DELETE, approved);
    assertThat(handler.act(DELETE, second).changed()).isTrue();
    aws.then(200, table("made anew", 0));
    assertRefused(RunbookError.APPROVAL_STALE, () -> handler.act(DELETE, second));

    aws.then(200, table("first", 0))
        .thenError(400, "ThrottlingException", "")
        .thenError(400, NOT_FOUND, "");
    assertThat(handler.act(DELETE, after(DELETE, call(DELETE))).changed()).isFalse();
  }

  @Test
  void whatALostRequestItselfHasSetVoidsNoApprovalButAnotherValueDoes() {
    Input update = input("eks", "UpdateClusterVersion", Map.of("name", "a", "version", "1.34"));
    String cluster = "{'cluster':{'version':'%s','status':'%s'}}";
    ActionCall approved =
        Calls.approved(
            call(update),
            Json.tree(Map.of("account", "shop", "version", "1.33", "status", "ACTIVE")));
    aws.then(200, cluster.formatted("1.33", "UPDATING"));
    assertRefused(
        RunbookError.APPROVAL_STALE, () -> handler.act(update, new RecordingAttempt(approved)));

    aws.then(200, cluster.formatted("1.33", "ACTIVE")).then(HttpExchange::close);
    Attempt second = after(update, approved);

    aws.then(200, cluster.formatted("1.35", "UPDATING"));
    assertRefused(RunbookError.APPROVAL_STALE, () -> handler.act(update, second));
    aws.then(200, cluster.formatted("1.33", "UPDATING")).then(200, "{'update':{'id':'u-1'}}");
    assertThat(handler.act(update, second).output()).asString().contains("u-1");
  }

  @Test
  void aFactWhoseParameterIsLeftOutStillCountsAfterALostRequest() {
    Input update =
        input(
            "autoscaling",
            "UpdateAutoScalingGroup",
            Map.of("autoScalingGroupName", "a", "maxSize", 9));
    String group =
        "<R><DescribeAutoScalingGroupsResult><AutoScalingGroups><member><MinSize>%d</MinSize>"
            + "<MaxSize>%d</MaxSize></member></AutoScalingGroups></DescribeAutoScalingGroupsResult></R>";
    aws.then(200, group.formatted(1, 5)).then(HttpExchange::close);
    Attempt second =
        after(
            update,
            Calls.approved(
                call(update), Json.tree(Map.of("account", "shop", "minSize", 1, "maxSize", 5))));

    aws.then(200, group.formatted(2, 9));
    assertRefused(RunbookError.APPROVAL_STALE, () -> handler.act(update, second));
    aws.then(200, group.formatted(1, 9));
    assertThat(handler.act(update, second).changed()).isTrue();
  }

  @Test
  void aProbeTakesOnlyWhatCameAfterTheRequestForItsEffect() {
    aws.thenError(500, "InternalServerError", "");
    Attempt lost = after(RESTORE, call(RESTORE));
    aws.thenError(400, NOT_FOUND, "").then(200, table("old", 600)).then(200, table("new", 1));
    assertThat(handler.probe(RESTORE, lost)).isInstanceOf(ProbeAnswer.DidNotHappen.class);
    assertThat(handler.probe(RESTORE, lost)).isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(handler.probe(RESTORE, lost))
        .isInstanceOf(ProbeAnswer.Happened.class)
        .asString()
        .contains("tableId=new");
    assertThat(handler.probe(RESTORE, new RecordingAttempt(call(RESTORE))))
        .as("nothing says when it was sent")
        .isInstanceOf(ProbeAnswer.CannotTell.class);
  }

  @Test
  void aWaiterIsPendingGivesUpOrSucceeds() {
    Input active =
        new Input("eks", "DescribeCluster", Map.of("name", "a"), "", 3, false, "ClusterActive");
    Stream.of("CREATING", "CREATING", "FAILED", "ACTIVE")
        .forEach(state -> aws.then(200, "{'cluster':{'status':'" + state + "'}}"));
    assertThat(handler.act(active, new RecordingAttempt(Calls.diagnosing(call(active)))).output())
        .asString()
        .contains("CREATING");
    assertRefused(RunbookError.TARGET_TRANSIENT, () -> act(active));
    assertRefused(RunbookError.STEP_LATE, () -> act(active));
    assertThat(act(active)).contains("ACTIVE");

    aws.thenError(404, NOT_FOUND, "");
    assertThatThrownBy(() -> act(active)).isInstanceOf(AwsError.class);
    assertThat(
            act(
                new Input(
                    "eks", "DescribeCluster", active.params(), "", 3, false, "ClusterDeleted")))
        .contains("request-6");
  }

  @Test
  void aWaiterOverAListNeedsEachItemAndAtLeastOne() {
    Input running =
        new Input("ec2", "DescribeInstances", Map.of(), "", 3, false, "InstanceRunning");
    String all =
        "<R><reservationSet><item><instancesSet>%s</instancesSet></item></reservationSet></R>";
    String one = "<item><instanceState><name>running</name></instanceState></item>";
    aws.then(200, "<R/>")
        .then(200, all.formatted(one + one.replace("running", "pending")))
        .then(200, all.formatted(one + one));
    assertRefused(RunbookError.TARGET_TRANSIENT, () -> act(running));
    assertRefused(RunbookError.TARGET_TRANSIENT, () -> act(running));
    assertThat(act(running)).contains("running");
  }

  @Test
  void everyWaiterCanJudgeAnEmptyAnswer() {
    for (String name : AwsServices.names()) {
      AwsService service = AwsServices.of(name);
      for (String operation : service.operationNames()) {
        for (AwsOperation.Waiter waiter : service.operation(operation).waiters()) {
          WaiterPoll look = new WaiterPoll(AwsCall.of(name, operation, Map.of()), waiter.name());
          assertThat(look.answer(() -> new AwsAnswer(new TreeMap<>(), ""), false)).isEmpty();
        }
      }
    }
  }

  @Test
  void aConsoleIsTextAndDatapointsAreInOrder() {
    aws.then(200, "<R><output>cGFuaWM=</output></R>");
    assertThat(act(input("ec2", "GetConsoleOutput", Map.of("instanceId", "i-1"))))
        .contains("'panic'");
    String point = "<member><Timestamp>%d-01-01T00:00:00Z</Timestamp></member>";
    aws.then(
        200,
        "<R><GetMetricStatisticsResult><Datapoints>"
            + point.formatted(2026)
            + point.formatted(2025)
            + "</Datapoints></GetMetricStatisticsResult></R>");
    assertThat(act(input("cloudwatch", "GetMetricStatistics", Map.of())))
        .containsSubsequence("2025", "2026");
  }
}
