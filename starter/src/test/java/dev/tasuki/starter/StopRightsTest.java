package dev.tasuki.starter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StopRightsTest {
  /** Nobody may execute in development. */
  private static final String FILE =
      """
      accounts:
        shared: { id: "111122223333", environment: staging, regions: [eu-west-1] }
      clusters:
        prod-a: { environment: production, account: shared }
        stage-b: { environment: staging }
        dev-c: { environment: development }
        prod-d: { environment: production }
      people:
        members:
          aiko: TOKEN
          ben: TOKEN
          chie: TOKEN
          dai: TOKEN
          emi: TOKEN
          fumi: TOKEN
        groups:
          "@sre": [aiko, ben]
          "@csirt": [chie]
          "@lab": [fumi]
      policy:
        may:
          - { verbs: [execute], environments: [production, staging], who: ["@sre"] }
          - { verbs: [execute], environments: [staging], who: [dai] }
          - { verbs: [execute], environments: [production], who: [emi] }
          - { verbs: [execute], targets: [prod-d], who: [fumi] }
          - { verbs: [view], who: ["@sre"] }
      """;

  private static final String PAUSE_ALL = "{'action':'pause','everything':true,'reason':'fire'}";
  private static final String RESUME_ALL = "{'action':'resume','everything':true}";

  @AutoClose private final StarterFixture temporal = StarterFixture.withWorker();

  @AutoClose
  @SuppressWarnings("NullAway.Init")
  private StarterOfFile starter;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    starter = new StarterOfFile(temporal, folder, FILE);
  }

  private HttpResponse<String> declare(String member, String name, String more) {
    return starter.post(
        member, "freezes", "{'action':'declare','name':'%s','reason':'x'%s}".formatted(name, more));
  }

  private static HttpResponse<String> lift(StarterOfFile at, String member, String name) {
    return at.post(member, "freezes", "{'action':'lift','name':'%s'}".formatted(name));
  }

  private static void counts(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static void refused(HttpResponse<String> answer, String code, String words) {
    assertThat(answer.body()).contains(code, words);
  }

  @Test
  void aFreezeForEverywhereNeedsTheRightInEveryEnvironmentWhereAnybodyHasIt() {
    refused(declare("dai", "all", ""), "TSK311", "production");
    refused(declare("emi", "all", ""), "TSK311", "staging");
    counts(declare("aiko", "all", ""));
    refused(lift(starter, "dai", "all"), "TSK311", "production");
    refused(lift(starter, "emi", "all"), "TSK311", "staging");
    counts(lift(starter, "ben", "all"));
  }

  @Test
  void anOrderAboutAnAccountNeedsTheRightForItsClustersToo() {
    String resume = "{'action':'resume','target':'shared'}";
    refused(declare("dai", "account", ",'targets':['shared']"), "TSK311", "production");
    counts(starter.post("aiko", "switches", "{'action':'pause','target':'shared','reason':'x'}"));
    refused(starter.post("dai", "switches", resume), "TSK311", "production");
    counts(starter.post("ben", "switches", resume));
    counts(declare("dai", "own", ",'targets':['stage-b'],'environments':['staging']"));
    refused(declare("chie", "none", ",'targets':['dev-c']"), "TSK311", "development");
  }

  @Test
  void aRuleForOneClusterGivesNoRightOnAnotherOfItsEnvironment() {
    String start =
        "{'runbook':'node-replace','target':'prod-a','mode':'execute','parameters':{'node':'n1'}}";

    refused(starter.post("fumi", "runs", start), "TSK311", "only on other targets");
    refused(declare("fumi", "hers", ",'targets':['prod-a']"), "TSK311", "production (prod-a)");
    refused(declare("fumi", "hers", ",'environments':['production']"), "TSK311", "prod-a");
    counts(declare("fumi", "hers", ",'targets':['prod-d']"));
    counts(lift(starter, "fumi", "hers"));
  }

  @Test
  void theKillSwitchIsPulledFromProductionAndEndedWithTheRightEverywhere() {
    refused(starter.post("dai", "switches", PAUSE_ALL), "TSK311", "production");
    counts(starter.post("emi", "switches", PAUSE_ALL));
    refused(starter.post("dai", "switches", RESUME_ALL), "TSK311", "production");
    refused(starter.post("emi", "switches", RESUME_ALL), "TSK311", "staging");
    counts(starter.post("aiko", "switches", RESUME_ALL));
    assertThat(starter.post("ben", "switches", RESUME_ALL).body()).contains("Everything goes on");
  }

  @Test
  void aFreezeWithApproversIsLiftedByThemOrByWhoDeclaredIt() {
    counts(declare("aiko", "year-end", ",'approvers':['@csirt']"));
    refused(lift(starter, "dai", "year-end"), "TSK311", "only @csirt");
    refused(lift(starter, "ben", "year-end"), "TSK311", "only @csirt");
    counts(lift(starter, "chie", "year-end"));
    counts(declare("aiko", "year-end", ",'approvers':['@csirt']"));
    String click = "{'action':'lift','name':'year-end','clickId':'once'}";
    counts(starter.post("aiko", "freezes", click));
    counts(starter.post("aiko", "freezes", click));
    refused(lift(starter, "aiko", "year-end"), "TSK341", "no freeze");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "release | ,'environments':['prod'] | they are in: development, production, staging",
        "release | ,'environments':['staging','Production'] | did you mean",
        "release | ,'environments':['test'] | holds nowhere",
        "release | ,'environments':[''] | holds nowhere",
        "release | ,'targets':['prod-x'] | is no cluster or account",
        "release | ,'approvers':['csirt'] | is no group",
        "Release | ,'targets':['prod-a'] | kebab-case"
      })
  void aFreezeThatTheFileWouldBeWarnedOfIsRefused(String name, String fields, String words) {
    refused(declare("aiko", name, fields), "TSK303", words);
    assertThat(starter.get("aiko", "switches").path("freezes").toString()).doesNotContain(name);
  }

  @Test
  void whatNamesThingsThatHaveLeftTheFileIsListedAndCanBeEnded(@TempDir Path folder)
      throws IOException {
    counts(declare("aiko", "gone", ",'targets':['stage-b'],'approvers':['@csirt']"));
    counts(declare("aiko", "taken", ",'environments':['development']"));
    counts(starter.post("dai", "switches", "{'action':'pause','target':'stage-b','reason':'x'}"));
    String later =
        FILE.replaceAll("(?m)^.*(stage-b|dev-c|@csirt|aiko: ).*\n", "").replace("aiko, ", "")
            + "freezes: { taken: { from: 2020-01-01T00:00:00Z, until: 2020-01-02T00:00:00Z } }\n";
    try (StarterOfFile changed = new StarterOfFile(temporal, folder, later)) {
      assertThat(changed.get("ben", "switches").toString()).contains("gone", "stage-b");
      refused(lift(changed, "dai", "gone"), "TSK311", "production");
      counts(lift(changed, "ben", "gone"));
      counts(lift(changed, "ben", "taken"));
      counts(changed.post("ben", "switches", "{'action':'resume','target':'stage-b'}"));
    }
  }

  @Test
  void noRefusalTellsOfThePauseOfARunThatItsReaderMayNotView() {
    String start = "{'runbook':'node-replace','target':'prod-a','parameters':{'node':'n1'}}";
    String run = StarterFixture.json(starter.post("aiko", "runs", start)).path("id").asText();
    String pause = "{'action':'pause','run':'%s','reason':'the suspect'}".formatted(run);
    counts(starter.post("aiko", "switches", pause));
    assertThat(starter.get("emi", "switches").toString()).doesNotContain(run);
    assertThat(starter.post("emi", "switches", "{'action':'resume','target':'prod-a'}").body())
        .contains("TSK341")
        .doesNotContain(run, "suspect");
    assertThat(starter.post("emi", "switches", pause).body())
        .contains("TSK341")
        .doesNotContain("aiko", "suspect");
  }
}
