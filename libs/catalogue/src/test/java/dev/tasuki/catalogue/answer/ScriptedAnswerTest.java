package dev.tasuki.catalogue.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ScriptedAnswerTest {
  private static final String POLICY =
      "{'apiVersion':'networking.k8s.io/v1','kind':'NetworkPolicy'}";
  private static final String CONSOLE = "{'service':'ec2','operation':'GetConsoleOutput'}";
  private static final String USERS = "{'service':'iam','operation':'ListUsers','limit':1}";

  private static SortedMap<String, Object> tree(String json) {
    return Json.tree(Json.read(json.replace('\'', '"'), JsonNode.class));
  }

  private static ScriptedAnswer answer(String action, String input, String given) {
    ContractFacts facts = StandardCatalogue.get().find(action).orElseThrow().facts(tree(input));
    AnswerCompletion.Completed completed = AnswerCompletion.complete(facts, tree(given));
    assertThat(completed.flaws()).isEmpty();
    return ScriptedAnswer.of("read", facts, tree(input), Json.tree(completed.answer()));
  }

  private static String refusal(String action, String input, String given) {
    List<Text> refusals = answer(action, input, given).refusals();
    assertThat(refusals).hasSize(1);
    return refusals.getFirst().english();
  }

  private static JsonNode accepted(String action, String input, String given) {
    ScriptedAnswer answer = answer(action, input, given);
    assertThat(answer.refusals()).isEmpty();
    return Json.mapper().valueToTree(answer.output());
  }

  @Test
  void aPreviewIsGivenBrieflyAndFailsIfItContradictsItself() {
    JsonNode preview =
        accepted("script.preview", "{}", "{'destroyed':1,'text':'- db','file':'plan'}");

    assertThat(preview.path("whole").asText()).startsWith("file:preview.txt/4/");
    assertThat(preview.path("file").asText()).contains("file:plan/0/");
    assertThat(preview.hasNonNull("added")).isFalse();
    assertThat(answer("script.preview", "{}", "{'destroyed':1,'nothing':true}").failure())
        .isPresent();
  }

  @Test
  void managedFieldsAreRefusedWithWhatStandsInTheirPlace() {
    assertThat(refusal("kubernetes.list", POLICY, "{'items':[{'metadata':{'managedFields':[]}}]}"))
        .isEqualTo(
            "the answer for \"read\" is impossible: kubernetes.list always removes"
                + " \"items[0].metadata.managedFields\"; it gives metadata.lastEdit: { time, manager } instead");
  }

  @Test
  void aValueThatIsHiddenIsRefusedAndItsMarkIsAccepted() {
    String secret = "{'apiVersion':'v1','kind':'Secret'}";
    assertThat(refusal("kubernetes.get", secret, "{'data':{'a':'eA=='}}"))
        .contains("\"data.a\"", "\"(hidden)\"");
    assertThat(
            accepted("kubernetes.get", secret, "{'data':{'a':'(hidden)'}}").path("kind").asText())
        .isEqualTo("Secret");
  }

  @Test
  void aLongAnnotationIsRefusedUnlessItIsCutAsTheActionCutsIt() {
    String object = "{'metadata':{'annotations':{'note':'" + "x".repeat(1024) + "%s'}}}";
    String cut = "… (cut: it has 1025 characters)";
    assertThat(refusal("kubernetes.get", POLICY, object.formatted("y"))).contains(cut);
    assertThat(accepted("kubernetes.get", POLICY, object.formatted(cut)).toString()).contains(cut);
  }

  @Test
  void aListIsSortedAndAnObjectWithoutAnEditWasLastEditedWhenItWasCreated() {
    JsonNode list =
        accepted(
            "kubernetes.list",
            POLICY,
            "{'items':[{'metadata':{'name':'b'}},{'metadata':{'name':'a','creationTimestamp':'2026-01-05T08:30:00Z'}}]}");
    assertThat(list.at("/items/0/metadata/lastEdit/time").asText())
        .isEqualTo("2026-01-05T08:30:00Z");
  }

  @Test
  void moreItemsThanTheLimitAreRefused() {
    assertThat(refusal("kubernetes.list", "{'kind':'Pod','limit':1}", "{'items':[{},{}]}"))
        .contains("fails if \"items\" has 2 items");
    assertThat(refusal("aws.call", USERS, "{'users':[{},{}]}")).contains("truncated: true");
  }

  @Test
  void theConsoleIsTextAndNotBase64() {
    assertThat(refusal("aws.call", CONSOLE, "{'output':'S2VybmVsIHBhbmlj'}"))
        .contains("\"output\"", "\"Kernel panic\"");
    assertThat(accepted("aws.call", CONSOLE, "{'output':'starting'}").path("output").asText())
        .isEqualTo("starting");
  }

  @Test
  void pagesAreJoinedSoThatNoTokenIsLeftAndBothFlagsAgree() {
    assertThat(refusal("aws.call", USERS, "{'marker':'page-2'}")).contains("\"marker\"");
    assertThat(accepted("aws.call", USERS, "{'truncated':true}").path("isTruncated").asBoolean())
        .isTrue();
  }

  @Test
  void dataPointsComeInTheOrderOfTime() {
    JsonNode answer =
        accepted(
            "aws.call",
            "{'service':'cloudwatch','operation':'GetMetricStatistics'}",
            "{'datapoints':[{'timestamp':'2026-01-02T00:00:00Z','sum':2},{'timestamp':'2026-01-01T00:00:00Z','sum':1}]}");
    assertThat(answer.at("/datapoints/0/sum").asInt()).isOne();
  }

  @Test
  void credentialsInLogsAndHeadersAreRefused() {
    assertThat(refusal("kubernetes.logs", "{}", "{'containers':[{'text':'password=abc'}]}"))
        .contains("\"containers[0].text\"", "password=***");
    assertThat(
            refusal(
                "aws.call",
                "{'service':'wafv2','operation':'GetSampledRequests'}",
                "{'sampledRequests':[{'request':{'headers':[{'name':'Cookie','value':'a=b'}]}}]}"))
        .contains("headers[0].value", "***");
  }

  @Test
  void theIdOfAnAccessKeyIsAcceptedInAQueryAndRefusedInALog() {
    String id = "AKIAIOSFODNN7EXAMPLE";
    for (String query : List.of("aws.athena.query", "aws.logs.query")) {
      assertThat(accepted(query, "{}", "{'rows':[{'key':'" + id + "'}]}").toString()).contains(id);
    }
    assertThat(refusal("kubernetes.logs", "{}", "{'containers':[{'text':'" + id + "'}]}"))
        .contains("***");
  }

  @Test
  void aTextBeyondItsBoundAndAnUnknownWordAreRefused() {
    String pod = "{'kind':'Pod'}";
    assertThat(refusal("kubernetes.get", pod, "{'message':'" + "x".repeat(513) + "'}"))
        .contains("\"message\"", "at most 512");
    assertThat(refusal("kubernetes.get", pod, "{'qosClass':'burstable'}")).contains("Burstable");
  }

  @Test
  void everyMaskedFieldIsOneThatItsActionHas() {
    ScriptedFields.MASKED.forEach((action, masked) ->
        assertThat(
                paths(
                    "",
                    ContractSchema.of(StandardCatalogue.get().find(action).orElseThrow())
                        .outputs()))
            .as(action)
            .containsAll(masked.paths()));
  }

  private static Stream<String> paths(String within, List<ContractSchema.Output> fields) {
    return fields.stream()
        .flatMap(field ->
            Stream.concat(
                Stream.of(within + field.name()),
                paths(within + field.name() + ".", field.fields())));
  }
}
