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
import dev.tasuki.values.message.Messages;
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
  private final Messages messages;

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
    this.messages = Messages.of(SlackMembersCheckup.class, language);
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
                  SECRETS, messages.text("secrets.none"), messages.text("secrets.none.fix"))
              : Diagnosis.good(SECRETS, messages.text("secrets.good")));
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
                messages.text("team.other", String.valueOf(workspace.getTeamId()), settings.team()),
                messages.text("team.other.fix")));
      } else {
        found.add(Diagnosis.good(TEAM, messages.text("team.good", settings.team())));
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
      found.add(unasked(messages.text("status", e.getResponse().code())));
    } catch (IOException e) {
      found.add(unasked(messages.text("away", settings.api(), CauseText.of(e))));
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
          TOKEN, messages.text("scopes.unknown"), messages.text("scopes.unknown.fix"));
    }
    SortedSet<String> wanted = SlackApp.scopes(SlackApp.usesGroups(people));
    List<String> lacking = wanted.stream().filter(scope -> !scopes.contains(scope)).toList();
    List<String> spare = scopes.stream().filter(scope -> !wanted.contains(scope)).toList();
    return lacking.isEmpty()
        ? Diagnosis.good(
            TOKEN,
            messages.text(
                spare.isEmpty() ? "scopes.good" : "scopes.spare", String.join(", ", spare)))
        : Diagnosis.degraded(
            TOKEN,
            messages.text("scopes.lacking", String.join(", ", lacking)),
            messages.text("scopes.fix"));
  }

  /** The connection is closed as soon as Slack greets it: it would get the clicks of users. */
  private Diagnosis socket(MethodsClient methods, String token)
      throws IOException, SlackApiException {
    var answer = methods.appsConnectionsOpen(request -> request.token(token));
    if (!answer.isOk()) {
      return Diagnosis.degraded(
          APP_TOKEN,
          messages.text("socket.refused", String.valueOf(answer.getError())),
          messages.text("socket.fix"));
    }
    URI url = URI.create(answer.getUrl());
    String way = outbound.way(url).in(language);
    HttpClient http = outbound.http(SocketConnection.PATIENCE);
    try (SocketConnection _ = SocketConnection.open(http, url, (_, _) -> {})) {
      return Diagnosis.good(APP_TOKEN, messages.text("socket.good", url.getHost(), way));
    } catch (IOException e) {
      return Diagnosis.degraded(
          APP_TOKEN,
          messages.text("socket.closed", url.getHost(), SocketConnection.cause(e).in(language)),
          messages.text("socket.closed.fix", url.getHost()));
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
        .filter(
            group ->
                group
                    .slackGroup()
                    .filter(
                        id ->
                            answer.getUsergroups().stream()
                                .noneMatch(there -> id.equals(there.getId())))
                    .isPresent())
        .map(
            group ->
                Diagnosis.degraded(
                    "people.groups." + group.name(),
                    messages.text("group.unknown", group.slackGroup().orElseThrow()),
                    messages.text("group.fix")))
        .toList();
  }

  private List<Diagnosis> people(MethodsClient methods) throws IOException, SlackApiException {
    List<Member> known =
        people.members().values().stream().filter(one -> one.slackUser().isPresent()).toList();
    if (known.isEmpty()) {
      return List.of(
          Diagnosis.degraded(
              MEMBERS, messages.text("people.none"), messages.text("people.none.fix")));
    }
    List<Diagnosis> strangers = new ArrayList<>();
    for (Member member : known) {
      String id = member.slackUser().orElseThrow();
      UsersInfoResponse answer = methods.usersInfo(request -> request.user(id));
      if (MISSING_SCOPE.equals(answer.getError())) {
        return List.of(
            Diagnosis.unknown(
                MEMBERS, messages.text("people.unasked"), messages.text("scopes.fix")));
      }
      if (!answer.isOk()
          || answer.getUser().isDeleted()
          || answer.getUser().isRestricted()
          || !new SlackWorkspace(settings.team()).has(answer.getUser())) {
        strangers.add(
            Diagnosis.degraded(
                MEMBERS + "." + member.name(),
                messages.text("people.stranger", id),
                messages.text("people.stranger.fix", member.name())));
      }
    }
    return strangers.isEmpty()
        ? List.of(Diagnosis.good(MEMBERS, messages.text("people.good", known.size())))
        : strangers;
  }

  private Diagnosis refused(SlackApiTextResponse answer) {
    return unasked(messages.text("refused", String.valueOf(answer.getError())));
  }

  private static Diagnosis unasked(String why) {
    return new Diagnosis(TOKEN, Condition.DEGRADED, why, Optional.empty());
  }
}
