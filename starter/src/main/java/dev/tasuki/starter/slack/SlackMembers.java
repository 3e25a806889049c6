package dev.tasuki.starter.slack;

import com.google.common.base.Suppliers;
import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.slack.api.model.User;
import com.slack.api.model.Usergroup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.slack.dialog.Declined;
import dev.tasuki.starter.slack.dialog.PersonRequest;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Who a Slack user is to us: by workspace and user id, and by nothing that a user can change. */
final class SlackMembers {
  /** Keeps the list of user groups within its 20 calls a minute. */
  private static final Duration FRESH = Duration.ofSeconds(5);

  private final SlackEndpoint.Settings settings;
  private final SlackCalls calls;
  private final Supplier<Optional<String>> app;
  private final Cache<String, Optional<User>> users;
  private final Cache<String, List<Usergroup>> groups;

  SlackMembers(SlackEndpoint.Settings settings, SlackCalls calls) {
    this.settings = settings;
    this.calls = calls;
    CacheBuilder<Object, Object> fresh =
        CacheBuilder.newBuilder()
            .expireAfterWrite(FRESH)
            .ticker(
                new Ticker() {
                  @Override
                  public long read() {
                    return TimeUnit.MILLISECONDS.toNanos(settings.clock().millis());
                  }
                });
    this.users = fresh.build();
    this.groups = fresh.build();
    this.app =
        Suppliers.memoizeWithExpiration(
            () ->
                ifInScope(() -> {
                  String bot = calls.call(m -> m.authTest(r -> r)).getBotId();
                  return calls.call(m -> m.botsInfo(r -> r.bot(bot))).getBot().getAppId();
                }),
            Duration.ofMinutes(10));
  }

  /** The person by {@code tasuki.yml} alone; Slack is not asked. */
  PersonRequest configured(SlackRequest request) {
    String organization = request.organization();
    if (organization.isEmpty()) {
      request.teams().forEach(this::checkTeam);
    } else if (!organization.equals(settings.slack().team())
        && !organization.equals(request.workspace())) {
      checkTeam(request.workspace());
    }
    Person person =
        settings
            .people()
            .apply(request.user())
            .orElseThrow(() -> refused("dialog.who.unknown", request.user()));
    return new PersonRequest(request, person, person, language(person, Optional.empty()));
  }

  /** The same once Slack has said that it is a full member, and in which language. */
  PersonRequest confirmed(PersonRequest visit) {
    SlackRequest request = visit.request();
    try {
      // Shortcuts on messages come without the id of the app.
      if (!request.app().isEmpty()
          && app.get().filter(ours -> !ours.equals(request.app())).isPresent()) {
        throw refused("dialog.who.app", request.app());
      }
      Optional<User> user =
          users
              .asMap()
              .computeIfAbsent(
                  request.user(),
                  id ->
                      ifInScope(() ->
                          calls
                              .call(m -> m.usersInfo(r -> r.user(id).includeLocale(true)))
                              .getUser()));
      user.ifPresent(this::checkMember);
      // In a Grid, a click names the user's home workspace. Only Slack knows the user's others.
      if (user.filter(one -> workspace().has(one, request.organization())).isEmpty()) {
        request.teams().forEach(this::checkTeam);
      }
      return new PersonRequest(
          request,
          visit.person(),
          visit.listed(),
          language(visit.person(), user.map(User::getLocale)));
    } catch (SlackCalls.Failed e) {
      throw new Declined(RunbookError.TARGET_TRANSIENT, "dialog.who.unconfirmed", e.word());
    }
  }

  /** The same with the groups whose user group has the person now; throws if Slack does not say. */
  PersonRequest withUserGroups(PersonRequest visit) {
    List<String> all = new ArrayList<>(visit.listed().groups());
    for (Group group : settings.configuration().people().groups().values()) {
      if (!all.contains(group.name())
          && group.slackGroup().filter(id -> has(id, visit.request().user())).isPresent()) {
        all.add(group.name());
      }
    }
    return new PersonRequest(
        visit.request(), new Person(visit.listed().name(), all), visit.listed(), visit.language());
  }

  private boolean has(String id, String user) {
    return groups
        .asMap()
        .computeIfAbsent(
            "all",
            _ -> calls.call(m -> m.usergroupsList(r -> r.includeUsers(true))).getUsergroups())
        .stream()
        .anyMatch(group ->
            id.equals(group.getId())
                && group.getUsers() != null
                && group.getUsers().contains(user));
  }

  private void checkMember(User user) {
    if (user.isDeleted()) {
      throw refused("dialog.who.deactivated", user.getId());
    }
    if (user.isRestricted() || user.isUltraRestricted() || user.isStranger() || user.isBot()) {
      throw refused("dialog.who.guest", user.getId());
    }
    if (!workspace().has(user)) {
      checkTeam(String.valueOf(user.getTeamId()));
    }
  }

  private SlackWorkspace workspace() {
    return new SlackWorkspace(settings.slack().team());
  }

  private void checkTeam(String team) {
    if (!team.equals(settings.slack().team())) {
      throw refused("dialog.who.team", team, settings.slack().team());
    }
  }

  private Locale language(Person person, Optional<String> locale) {
    TasukiConfiguration configuration = settings.configuration();
    return Optional.ofNullable(configuration.people().members().get(person.name()))
        .flatMap(member -> member.contact().language())
        .or(() -> locale.map(tag -> tag.matches("ja(-.*)?") ? Locale.JAPANESE : Locale.ENGLISH))
        .orElse(configuration.language());
  }

  /** An app that was installed without {@code users:read} goes on by the configured ids alone. */
  private static <T> Optional<T> ifInScope(Supplier<T> ask) {
    try {
      return Optional.ofNullable(ask.get());
    } catch (SlackCalls.Failed e) {
      if (!e.word().equals("missing_scope")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static Declined refused(String key, String... data) {
    return new Declined(RunbookError.UNAUTHENTICATED, key, data);
  }
}
