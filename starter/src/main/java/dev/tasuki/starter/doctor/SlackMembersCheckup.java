package dev.tasuki.starter.doctor;

import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import com.slack.api.methods.response.auth.AuthTestResponse;
import com.slack.api.methods.response.users.UsersInfoResponse;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.slack.app.SlackApp;
import dev.tasuki.starter.slack.SlackCalls;
import dev.tasuki.starter.slack.SlackWorkspace;
import dev.tasuki.starter.slack.SocketConnection;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;

/** Whether clicks in Slack get in, and are those of the members whom tasuki.yml means. */
final class SlackMembersCheckup implements Checkup {
  private static final Duration CALL = Duration.ofSeconds(10);
  private static final String TOKEN = "slack.bot-token";
  private static final String APP_TOKEN = "slack.app-token";
  private static final String TEAM = "slack.team";
  private static final String SECRETS = "slack.signing-secrets";
  private static final String MEMBERS = "people.members";
  private static final String SCOPES = "x-oauth-scopes";
  private static final String MISSING_SCOPE = "missing_scope";

  private final SlackConfiguration settings;
  private final People people;
  private final Secrets secrets;
  private final Outbound outbound;
  private final Locale language;

  SlackMembersCheckup(
      SlackConfiguration settings,
      People people,
      Secrets secrets,
      Outbound outbound,
      Locale language) {
    this.outbound = outbound;
    this.language = language;
    this.settings = settings;
    this.people = people;
    this.secrets = secrets;
  }

  @Override
  public String part() {
    return TEAM;
  }

  @Override
  public List<Diagnosis> look() {
    List<Diagnosis> found = new ArrayList<>();
    for (SecretReference secret : settings.signingSecrets()) {
      String _ = secrets.find(secret);
    }
    if (settings.appToken().isEmpty()) {
      found.add(
          settings.signingSecrets().isEmpty()
              ? Diagnosis.broken(
                  SECRETS,
                  Text.of("checkup.slack.secrets.none").in(language),
                  Text.of("checkup.slack.secrets.none.fix").in(language))
              : Diagnosis.good(SECRETS, Text.of("checkup.slack.secrets.good").in(language)));
    }
    try (SlackCalls calls =
        new SlackCalls(settings.api(), () -> secrets.find(settings.botToken()), outbound, CALL)) {
      MethodsClient methods = calls.methods();
      AuthTestResponse workspace = methods.authTest(request -> request);
      if (!workspace.isOk()) {
        found.add(refused(workspace));
      } else if (!settings.team().equals(workspace.getTeamId())) {
        found.add(
            Diagnosis.degraded(
                TEAM,
                Text.of(
                        "checkup.slack.team.other",
                        String.valueOf(workspace.getTeamId()),
                        settings.team())
                    .in(language),
                Text.of("checkup.slack.team.other.fix").in(language)));
      } else {
        found.add(
            Diagnosis.good(TEAM, Text.of("checkup.slack.team.good", settings.team()).in(language)));
        found.add(scopes(workspace));
        if (settings.appToken().isPresent()) {
          found.add(socket(methods, secrets.find(settings.appToken().get())));
        }
        if (SlackApp.usesGroups(people)) {
          found.addAll(groups(methods));
        }
        found.addAll(people(methods));
      }
    } catch (SlackApiException e) {
      found.add(unasked(Text.of("checkup.slack.status", e.getResponse().code()).in(language)));
    } catch (IOException e) {
      found.add(
          unasked(Text.of("checkup.slack.away", settings.api(), CauseText.of(e)).in(language)));
    }
    return found;
  }

  /**
   * Checks the token's scopes, which Slack lists in a response header. Without the header, the
   * result is unknown.
   */
  private Diagnosis scopes(AuthTestResponse workspace) {
    List<String> scopes =
        workspace.getHttpResponseHeaders().getOrDefault(SCOPES, List.of()).stream()
            .flatMap(line -> Arrays.stream(line.split(",")))
            .map(String::strip)
            .toList();
    if (scopes.isEmpty()) {
      return Diagnosis.unknown(
          TOKEN,
          Text.of("checkup.slack.scopes.unknown").in(language),
          Text.of("checkup.slack.scopes.unknown.fix").in(language));
    }
    SortedSet<String> wanted = SlackApp.scopes(SlackApp.usesGroups(people));
    List<String> lacking = wanted.stream().filter(scope -> !scopes.contains(scope)).toList();
    List<String> spare = scopes.stream().filter(scope -> !wanted.contains(scope)).toList();
    return lacking.isEmpty()
        ? Diagnosis.good(
            TOKEN,
            Text.of(
                    spare.isEmpty() ? "checkup.slack.scopes.good" : "checkup.slack.scopes.spare",
                    String.join(", ", spare))
                .in(language))
        : Diagnosis.degraded(
            TOKEN,
            Text.of("checkup.slack.scopes.lacking", String.join(", ", lacking)).in(language),
            Text.of("checkup.slack.scopes.fix").in(language));
  }

  /** The connection is closed as soon as Slack greets it: it would get the clicks of users. */
  private Diagnosis socket(MethodsClient methods, String token)
      throws IOException, SlackApiException {
    var answer = methods.appsConnectionsOpen(request -> request.token(token));
    if (!answer.isOk()) {
      return Diagnosis.degraded(
          APP_TOKEN,
          Text.of("checkup.slack.socket.refused", String.valueOf(answer.getError())).in(language),
          Text.of("checkup.slack.socket.fix").in(language));
    }
    URI url = URI.create(answer.getUrl());
    String way = outbound.way(url).in(language);
    HttpClient http = outbound.http(SocketConnection.PATIENCE);
    try (SocketConnection _ = SocketConnection.open(http, url, (_, _) -> {})) {
      return Diagnosis.good(
          APP_TOKEN, Text.of("checkup.slack.socket.good", url.getHost(), way).in(language));
    } catch (IOException e) {
      return Diagnosis.degraded(
          APP_TOKEN,
          Text.of(
                  "checkup.slack.socket.closed",
                  url.getHost(),
                  SocketConnection.cause(e).in(language))
              .in(language),
          Text.of("checkup.slack.socket.closed.fix", url.getHost()).in(language));
    } finally {
      http.shutdownNow();
    }
  }

  private List<Diagnosis> groups(MethodsClient methods) throws IOException, SlackApiException {
    var answer = methods.usergroupsList(request -> request);
    if (!answer.isOk()) {
      return List.of(refused(answer));
    }
    return people.groups().values().stream()
        .filter(group ->
            group
                .slackGroup()
                .filter(id ->
                    answer.getUsergroups().stream().noneMatch(there -> id.equals(there.getId())))
                .isPresent())
        .map(group ->
            Diagnosis.degraded(
                "people.groups." + group.name(),
                Text.of("checkup.slack.group.unknown", group.slackGroup().orElseThrow())
                    .in(language),
                Text.of("checkup.slack.group.fix").in(language)))
        .toList();
  }

  private List<Diagnosis> people(MethodsClient methods) throws IOException, SlackApiException {
    List<Member> known =
        people.members().values().stream().filter(one -> one.slackUser().isPresent()).toList();
    if (known.isEmpty()) {
      return List.of(
          Diagnosis.degraded(
              MEMBERS,
              Text.of("checkup.slack.people.none").in(language),
              Text.of("checkup.slack.people.none.fix").in(language)));
    }
    List<Diagnosis> strangers = new ArrayList<>();
    for (Member member : known) {
      String id = member.slackUser().orElseThrow();
      UsersInfoResponse answer = methods.usersInfo(request -> request.user(id));
      if (MISSING_SCOPE.equals(answer.getError())) {
        return List.of(
            Diagnosis.unknown(
                MEMBERS,
                Text.of("checkup.slack.people.unasked").in(language),
                Text.of("checkup.slack.scopes.fix").in(language)));
      }
      if (!answer.isOk()
          || answer.getUser().isDeleted()
          || answer.getUser().isRestricted()
          || !new SlackWorkspace(settings.team()).has(answer.getUser())) {
        strangers.add(
            Diagnosis.degraded(
                MEMBERS + "." + member.name(),
                Text.of("checkup.slack.people.stranger", id).in(language),
                Text.of("checkup.slack.people.stranger.fix", member.name()).in(language)));
      }
    }
    return strangers.isEmpty()
        ? List.of(
            Diagnosis.good(
                MEMBERS, Text.of("checkup.slack.people.good", known.size()).in(language)))
        : strangers;
  }

  private Diagnosis refused(SlackApiTextResponse answer) {
    return unasked(
        Text.of("checkup.slack.refused", String.valueOf(answer.getError())).in(language));
  }

  private static Diagnosis unasked(String why) {
    return new Diagnosis(TOKEN, Condition.DEGRADED, why, Optional.empty());
  }
}
