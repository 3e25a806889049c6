package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.FindTickets;
import dev.tasuki.catalogue.systems.GetTicket;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jira as companies have it: in Japanese, with tokens that expire or have scopes. */
final class JiraSitesTest {
  private static final String PROJECTS = "projects: { ops: OPS }";

  @AutoClose private final SystemsFixture on = new SystemsFixture();

  private void hasTypes(String first, String second) {
    on.answer(
        request -> request.path().endsWith("/issuetypes"),
        200,
        "{'issueTypes':[{'id':'1','name':'%s'},{'id':'2','name':'%s'}]}".formatted(first, second));
  }

  private CreateTicket.Output create(String project, String type) {
    return on.act(
        CreateTicket.CONTRACT,
        new CreateTicket.Input("one", project, "決済に失敗する", "", type, "", List.of(), "", ""));
  }

  private Diagnosis doctor() {
    NamedSystem system = on.apis().systems().configured().of(SystemKind.JIRA_CLOUD).getFirst();
    return new SystemCheckup(system, on.apis(), Locale.JAPANESE).look().getFirst();
  }

  @ParameterizedTest
  @CsvSource({"障害,1", "タスク,2", "ﾀｽｸ,2", "task,2"})
  void aTypeIsFoundByItsJapaneseName(String type, String id) {
    hasTypes("障害", "タスク");
    create("ops", type);
    assertThat(on.lastBody().at("/fields/issuetype/id").asText()).isEqualTo(id);
  }

  @Test
  void theDoctorAsksForADefaultTypeWhereThereIsNoTask() {
    hasTypes("障害", "変更申請");
    assertThat(doctor().wrong()).isTrue();
    assertThat(doctor().line()).contains("課題タイプ", "systems.jira.default-type", "障害, 変更申請");

    on.configure(PROJECTS, PROJECTS + ", default-type: 変更申請");
    assertThat(doctor().wrong()).isFalse();
    create("ops", CreateTicket.TASK);
    assertThat(on.lastBody().at("/fields/issuetype/id").asText()).isEqualTo("2");
  }

  @Test
  void inGithubTheDefaultTypeIsTheLabel() {
    on.configure("kind: github,", "kind: github, default-type: 障害,");
    create("shop", CreateTicket.TASK);
    assertThat(on.lastBody().path("labels").toString()).contains("障害").doesNotContain("\"task\"");
  }

  @ParameterizedTest
  @CsvSource({
    "ops,OPS-1,X-Seraph-LoginReason,AUTHENTICATED_FAILED",
    "security,SEC-1,X-Seraph-LoginReason,AUTHENTICATION_DENIED",
    "security,SEC-1,X-AUSERNAME,anonymous"
  })
  void anExpiredTokenIsNeitherNoTicketsNorAMissingOne(
      String project, String id, String header, String value) {
    on.played.inject((request, _) ->
        Optional.of(
            (request.path().contains("/search")
                    ? Response.json(200, Map.of("issues", List.of(), "isLast", true))
                    : Response.json(404, Map.of("errorMessages", List.of("Does not exist"))))
                .with(header, value)));
    List<Runnable> uses =
        List.of(
            () ->
                on.act(FindTickets.CONTRACT, new FindTickets.Input(project, "", List.of(), false)),
            () -> on.act(GetTicket.CONTRACT, new GetTicket.Input(id)),
            () -> create(project, CreateTicket.TASK));
    for (Runnable use : uses) {
      assertThatThrownBy(use::run)
          .hasMessageContaining("the token may have expired")
          .isInstanceOfSatisfying(
              SystemFailure.class,
              failure -> assertThat(failure.is(RunbookError.TARGET_DENIED)).isTrue());
    }
    assertThat(doctor().line()).contains("有効期限");
  }

  @Test
  void linksLeadToTheSiteAndNotToTheGatewayOfScopedTokens() {
    on.configure(PROJECTS, PROJECTS + ", site-url: https://example.atlassian.net");
    assertThat(create("ops", CreateTicket.TASK).url())
        .isEqualTo("https://example.atlassian.net/browse/OPS-1");

    hasTypes("Task", "Incident");
    on.configure("/jira\"", "/ex/jira/11223344-a1b2-3b33-c444-def123456789\"");
    assertThat(doctor().wrong()).isFalse();
    on.configure(", site-url: https://example.atlassian.net", "");
    assertThat(doctor().line()).contains("systems.jira.site-url");
  }
}
