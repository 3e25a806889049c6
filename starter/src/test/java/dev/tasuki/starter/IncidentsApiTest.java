package dev.tasuki.starter;

import static dev.tasuki.starter.StarterFixture.ALICE;
import static dev.tasuki.starter.StarterFixture.BOB_IN_NO_GROUP;
import static dev.tasuki.starter.StarterFixture.DAVE;
import static dev.tasuki.starter.StarterFixture.ERIN;
import static dev.tasuki.starter.StarterFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.incidents.model.RestrictedIds;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.memo.RunMemo;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class IncidentsApiTest {
  private static final String INCIDENTS = "/api/v1/incidents";

  @AutoClose private static StarterFixture starter;

  @BeforeAll
  static void start() {
    starter = StarterFixture.withWorker();
    // The first task of each workflow loads its classes, which no test is to wait for.
    String first = id(open(ALICE, ""));
    String run = run(first);
    var _ = click("/api/v1/runs/" + run + "/commands", ALICE, "'wayOn':'abort','reason':'warm'");
    var _ = say(ALICE, first, "{'type':'close','reason':'warm'}");
  }

  private static HttpResponse<String> open(String token, String fields) {
    return click(
        INCIDENTS, token, "'opening':{'title':'Checkout fails','severity':'2'" + fields + "}");
  }

  /** As a caller does: the same click again while a busy worker has not confirmed it. */
  private static HttpResponse<String> click(String path, String token, String fields) {
    String body = "{%s,'clickId':'%s'}".formatted(fields, UUID.randomUUID()).replace('\'', '"');
    HttpResponse<String> answer;
    int sent = 0;
    do {
      answer = starter.post(path, token, body);
    } while (answer.statusCode() == 503 && ++sent < 10);
    return answer;
  }

  private static String id(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
    return json(response).path("id").asText();
  }

  private static HttpResponse<String> say(String token, String id, String command) {
    return click(INCIDENTS + "/" + id + "/commands", token, "'command':" + command);
  }

  private static String run(String incident) {
    return id(
        starter.post(
            "/api/v1/runs",
            ALICE,
            "{'runbook':'node-replace','target':'prod-b','parameters':{'node':'n1'},'incident':'%s'}"
                .formatted(incident)
                .replace('\'', '"')));
  }

  private static String approve(String token, String run) {
    String body =
        "{'gate':'replace','verdict':'approve','revision':2,'digest':'%s'}"
            .formatted(RecordingRun.DIGEST);
    assertThat(
            starter
                .post("/api/v1/runs/" + run + "/decisions", token, body.replace('\'', '"'))
                .statusCode())
        .isEqualTo(200);
    return json(starter.get("/api/v1/runs/" + run, token)).path("view").path("now").asText();
  }

  private static void refused(HttpResponse<String> response, int status, String words) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.body()).contains(words);
  }

  private static Optional<String> incidentOf(String run) {
    return Optional.ofNullable(
        starter
            .client
            .newUntypedWorkflowStub(run)
            .describe()
            .<String>getMemo(RunMemo.INCIDENT, String.class, String.class));
  }

  @Test
  void reportAndSummaryComeInEachFormatAndRefuseOtherWords() {
    String one = INCIDENTS + "/" + id(open(ALICE, ""));
    assertThat(json(starter.get(one + "/report", ALICE)).path("missing")).hasSize(3);
    assertThat(
            starter.get(one + "/report?format=markdown&language=ja&zone=Asia/Tokyo", ALICE).body())
        .startsWith("# 障害報告書 INC-")
        .contains("JST");
    assertThat(starter.get(one + "/report?format=pdf", ALICE).body()).startsWith("%PDF-");
    assertThat(starter.get(one + "/summary?worded=true", ALICE).body())
        .contains("No model is configured", "alice opened the incident");
    for (String query :
        List.of(
            "format=doc",
            "language=de",
            "zone=Mars",
            "from=2026-13-01",
            "from=%2B999999999-12-31",
            "from=2026-10-01&until=2026-10-01")) {
      refused(starter.get("/api/v1/incident-figures?" + query, ALICE), 400, "write for example");
    }
  }

  @Test
  void aRestrictedIncidentIsInNoStrangersReportSummaryOrFigures() {
    String figures = "/api/v1/incident-figures?from=2000-01-01&until=2200-01-01";
    int before = json(starter.get(figures, ALICE)).path("incidents").asInt();
    int seen = json(starter.get(figures, StarterFixture.DAVE)).path("incidents").asInt();
    String one = INCIDENTS + "/" + id(open(ALICE, ",'restrictedTo':'@sre'"));
    refused(starter.get(one + "/report", StarterFixture.DAVE), 404, "TSK350");
    refused(starter.get(one + "/summary", StarterFixture.DAVE), 404, "TSK350");
    assertThat(json(starter.get(figures, StarterFixture.DAVE)).path("incidents").asInt())
        .isEqualTo(seen);
    assertThat(json(starter.get(figures, ALICE)).path("incidents").asInt()).isEqualTo(before + 1);
  }

  @Test
  void withoutMarksAndOrganisersNothingIsADrill() {
    String start =
        "{'runbook':'node-replace','target':'prod-b','parameters':{'node':'n1'},'drill':true}";
    refused(
        starter.post("/api/v1/runs", ALICE, start.replace('\'', '"')),
        403,
        "not marked for drills");
    refused(starter.post("/api/v1/drills", ALICE, "{\"scenario\":\"a\"}"), 403, "only organisers");
    refused(starter.get("/api/v1/drills", ALICE), 403, "only organisers");
    refused(
        starter.post("/api/v1/drills/abort", ALICE, "{\"word\":\"stop\"}"),
        403,
        "no drill in progress");
  }

  @Test
  void whoOpensAnIncidentCommandsItAndItIsFoundByItsNumber() {
    String id = id(open(ALICE, ""));
    String number = id.replaceFirst(".*-0*", "");
    assertThat(say(ERIN, number, "{'type':'news','text':'We look'}").statusCode()).isEqualTo(200);
    JsonNode view = json(starter.get(INCIDENTS + "/" + number, DAVE));
    assertThat(view.path("commander").path("by").asText()).isEqualTo("alice");
    assertThat(view.path("news").path("text").asText()).isEqualTo("We look");
    assertThat(starter.get(INCIDENTS, DAVE).body()).contains(id);
    assertThat(say(ALICE, id, "{'type':'close','reason':'false alarm'}").statusCode())
        .isEqualTo(200);
    assertThat(starter.get(INCIDENTS, DAVE).body()).doesNotContain(id);
    assertThat(starter.get(INCIDENTS + "?all=true", DAVE).body()).contains(id);
  }

  @Test
  void rubbishAndPeopleWithoutTheRightAreRefused() {
    String id = id(open(ALICE, ""));
    refused(open(BOB_IN_NO_GROUP, ""), 403, "TSK311");
    refused(say(DAVE, id, "{'type':'acknowledge'}"), 403, "TSK311");
    refused(open(ALICE, ",'targets':['prod-x']"), 422, "prod-a, prod-b");
    refused(open(ALICE, ",'targets':['prod-a'],'drill':true"), 409, "not marked for drills");
    refused(open(ALICE, ",'restrictedTo':'@dev'"), 403, "only a member");
    refused(open(ALICE, ",'colour':'red'"), 400, "colour");
    refused(starter.post(INCIDENTS, ALICE, "{}"), 400, "opening");
    refused(say(ALICE, id, "[]"), 400, "an object");
    refused(say(ALICE, id, "{'type':'dance'}"), 400, "hand-over");
    refused(say(ALICE, id, "{'type':'news'}"), 400, "is empty");
    refused(say(ALICE, id, "{'type':'news','text':7}"), 400, "expected text");
    refused(say(ALICE, id, "{'type':'severity','severity':'SEV0'}"), 400, "SEV1");
    refused(
        say(ALICE, id, "{'type':'todo','what':'x','owner':'erin','due':'soon'}"),
        400,
        "with its zone");
    refused(say(ALICE, id, "{'type':'hand-over','to':'nobody','situation':'x'}"), 422, "erin");
    refused(say(ERIN, id, "{'type':'take'}"), 409, "TSK351");
    refused(starter.get(INCIDENTS + "/INC-1999-0001", ALICE), 404, "TSK350");
    refused(starter.get(INCIDENTS + "/99999999999999999999", ALICE), 404, "TSK350");
    refused(starter.get(INCIDENTS + "?all=yes", ALICE), 400, "true or false");
  }

  @Test
  void aRestrictedIncidentAndItsRunsAreUnknownOutsideItsGroup() {
    String id = id(open(ALICE, ",'restrictedTo':'@sre'"));
    String run = run(id);
    assertThat(List.of(id, run)).allMatch(RestrictedIds::areIn);
    assertThat(starter.get(INCIDENTS + "/" + id.replaceFirst(".*-R", "r"), ERIN).body())
        .contains(id);
    assertThat(starter.get("/api/v1/runs/" + run + "/output", ERIN).body()).isEqualTo("[]");
    refused(starter.get("/api/v1/runs/" + run + "/output", DAVE), 404, "TSK304");
    refused(starter.get("/api/v1/runs/" + run + "/output/a", ERIN), 404, "no script log");
    assertThat(starter.get("/api/v1/runs/" + run + "/output/a", DAVE).body())
        .contains("TSK304")
        .doesNotContain("no script log");
    refused(click("/api/v1/runs/" + run + "/review", DAVE, "'note':'fine'"), 404, "TSK304");
    refused(
        starter.post(
            "/api/v1/runs",
            ALICE,
            "{'runbook':'node-replace','target':'prod-b','parameters':{'node':'n1'},'incident':'%s0'}"
                .formatted(id)
                .replace('\'', '"')),
        404,
        "TSK350");
    assertThat(starter.get(INCIDENTS, ERIN).body()).contains(id);
    assertThat(starter.get("/api/v1/runs/" + run, ERIN).statusCode()).isEqualTo(200);

    assertThat(starter.get(INCIDENTS + "?all=true", DAVE).body()).doesNotContain(id);
    assertThat(starter.get(INCIDENTS + "/" + id, DAVE).body())
        .isEqualTo(
            starter.get(INCIDENTS + "/INC-1999-0001", DAVE).body().replace("INC-1999-0001", id));
    refused(say(DAVE, id, "{'type':'acknowledge'}"), 404, "TSK350");
    refused(starter.get("/api/v1/runs/" + run, DAVE), 404, "TSK304");
    refused(
        starter.post(
            "/api/v1/switches",
            DAVE,
            "{\"action\":\"pause\",\"run\":\"%s\",\"reason\":\"x\"}".formatted(run)),
        404,
        "TSK304");
    assertThat(
            starter
                .client
                .newUntypedWorkflowStub(run)
                .describe()
                .getTypedSearchAttributes()
                .get(RunTags.KEY))
        .noneMatch(tag -> tag.contains(id));
    refused(say(ALICE, id, "{'type':'deputy','person':'dave'}"), 409, "name only its members");
    refused(
        say(ALICE, id(open(ALICE, "")), "{'type':'join','run':'" + run + "'}"),
        409,
        "the run is restricted");
  }

  @Test
  void theGroupOfTheCommanderFollowsTheCommand() {
    String id = id(open(ALICE, ""));
    String run = run(id);
    assertThat(
            say(ALICE, id, "{'type':'hand-over','to':'erin','situation':'It waits'}").statusCode())
        .isEqualTo(200);
    assertThat(approve(ALICE, run)).endsWith("as commander");
    assertThat(approve(ERIN, run)).doesNotContain("commander");
    assertThat(say(ERIN, id, "{'type':'take'}").statusCode()).isEqualTo(200);
    assertThat(approve(ALICE, run)).doesNotContain("commander");
    assertThat(approve(ERIN, run)).endsWith("as commander");
  }

  @Test
  void theRunOfAnAlertJoinsTheOpenIncidentOfItsTargetAndAnUnknownIdStaysALabel() {
    String id = id(open(ALICE, ",'targets':['prod-a']"));
    JsonNode answer =
        json(starter.alert("am", AlertPost.firing("KubeNodeNotReady", "prod-a", "n1").body()));
    String run =
        Pattern.compile("node-replace:prod-a:\\w+")
            .matcher(answer.toString())
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    assertThat(incidentOf(run)).contains(id);
    assertThat(incidentOf(run("INC-1999-0001"))).isEmpty();
  }
}
