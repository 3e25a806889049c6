package dev.tasuki.activities.shipped;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.program.ChartServerCheck;
import dev.tasuki.activities.knowledge.DescribeServiceHandler;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.activities.systems.http.HttpRequestHandler;
import dev.tasuki.activities.systems.mail.SmtpRelay;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.pager.PagerDutyIncidents;
import dev.tasuki.activities.systems.ticket.Trackers;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ErrorText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Whether the secrets of a named system are there, and it answers a read with them. */
public record SystemCheckup(NamedSystem system, MonitoringApis apis, Locale language)
    implements Checkup {
  @Override
  public String part() {
    return "systems." + system.name();
  }

  @Override
  public List<Diagnosis> look() {
    try {
      SystemClient client = apis.systems().client(system);
      system.secrets().keySet().forEach(client::secret);
      return read(client).isEmpty()
          ? found(Condition.LEFT_OUT, Text.of("doctor.unasked").in(language))
          : found(Condition.GOOD, Text.of("doctor.good").in(language));
    } catch (SystemFailure e) {
      return found(Condition.DEGRADED, e.how().text().in(language));
    } catch (NotRendered e) {
      return found(Condition.DEGRADED, e.why().in(language));
    } catch (RunbookException e) {
      return found(Condition.DEGRADED, ErrorText.of(e, language));
    }
  }

  /**
   * Reads from each response a value that only this kind of system returns; empty if nothing can be
   * read.
   */
  private List<?> read(SystemClient client) throws NotRendered {
    return switch (system.kind()) {
      case ALERTMANAGER -> List.of(apis.request(client, "GET", "/api/v2/silences").read().list(""));
      case PROMETHEUS -> readPrometheus(client);
      case DATADOG ->
          List.of(
              MonitoringApis.datadog(client, "avg:system.load.1{*}", Duration.ofMinutes(1))
                  .list("/series"));
      case PAGERDUTY ->
          system.has(PagerDutyIncidents.API_KEY)
              ? List.of(new PagerDutyIncidents(client).newest("tasuki-doctor"))
              : List.of();
      case JIRA_CLOUD, JIRA_DATA_CENTER ->
          eachProject(key -> new Trackers(apis.systems()).defaultTypeInJira(system, key));
      case GITEA -> eachRepository();
      case HELM -> ChartServerCheck.reads(client) ? List.of(system.name()) : List.of();
      case GITHUB ->
          eachProject(
              name -> new GithubRepository(client, name).request("GET", "").read().id("/id"));
      case GITLAB ->
          eachProject(name -> client.request("GET", "/api/v4/projects/{}", name).read().id("/id"));
      case SMTP -> {
        new SmtpRelay(client, apis.systems().guard()).check();
        yield List.of(system.name());
      }
      case TWILIO ->
          List.of(
              system.has("flow")
                  ? client.request("GET", "/v2/Flows/{}", system.required("flow")).read().id("/sid")
                  : client
                      .request(
                          "GET",
                          "/2010-04-01/Accounts/{}/Calls.json",
                          system.required("account-sid"))
                      .query("PageSize", 1)
                      .read()
                      .list("/calls"));
      case HTTP ->
          new HttpRequestHandler(apis.systems(), apis.signing()).health(client).stream().toList();
      case BACKSTAGE, SERVICE_FILES ->
          List.of(DescribeServiceHandler.describe(client, "tasuki-doctor"));
      case TEAMS, GOOGLE_CHAT -> {
        // Any request to a webhook would post a message.
        var _ = ChatWebhooks.address(client);
        yield List.of();
      }
      case CODEPIPELINE, SES, CONNECT -> List.of();
    };
  }

  /** Amazon's service needs a right of its own for the rules, by which fixes are verified. */
  private List<?> readPrometheus(SystemClient client) {
    List<?> series =
        apis.request(client, "GET", "/api/v1/query").query("query", 1).read().list("/data/result");
    if (!system.has("account")) {
      return List.of(series);
    }
    return List.of(
        series,
        apis.request(client, "GET", "/api/v1/rules")
            .query("type", "alert")
            .read()
            .listOrEmpty("/data/groups"));
  }

  private List<String> eachProject(UnaryOperator<String> read) {
    Stream<String> projects =
        system.namesIn("projects").stream().map(name -> system.required("projects." + name));
    return Stream.concat(projects.map(read), eachRepository().stream()).toList();
  }

  private List<String> eachRepository() {
    GitRepositories repositories = new GitRepositories(apis.systems());
    return DeclaredRepository.of(system).stream()
        .map(one -> repositories.open(one).defaultBranch())
        .toList();
  }

  private List<Diagnosis> found(Condition condition, String text) {
    return List.of(new Diagnosis(part(), condition, text, Optional.empty()));
  }
}
