package dev.tasuki.activities.slack;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Permission.SlackScope;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that a worker can post to the Slack channel and read its messages back. */
public final class SlackChannelCheckup implements Checkup {
  private static final String TOKEN = "slack.bot-token";
  private static final String CHANNEL = "slack.channel";

  /**
   * History scopes are checked by trying a read, because the required scope depends on the kind of
   * channel.
   */
  private static final String HISTORY = ":history";

  private final SlackApi api;
  private final List<String> channels;
  private final Locale language;

  public SlackChannelCheckup(SlackApi api, List<String> channels, Locale language) {
    this.api = api;
    this.channels = channels;
    this.language = language;
  }

  @Override
  public String part() {
    return TOKEN;
  }

  @Override
  public List<Diagnosis> look() {
    Set<String> scopes;
    try {
      scopes = api.scopes();
    } catch (SlackFailure e) {
      return List.of(failed(TOKEN, e));
    }
    List<String> lacking =
        dev.tasuki.catalogue.slack.PostMessage.CONTRACT.permissions().stream()
            .flatMap(SlackChannelCheckup::scope)
            .filter(scope -> !scope.endsWith(HISTORY) && !scopes.contains(scope))
            .toList();
    Diagnosis token =
        scopes.isEmpty() || lacking.isEmpty()
            ? Diagnosis.good(TOKEN, Text.of("notices.slack.checkup.token").in(language))
            : Diagnosis.degraded(
                TOKEN,
                Text.of("notices.slack.checkup.scope", String.join(", ", lacking)).in(language),
                Text.of("notices.slack.checkup.scope.fix").in(language));
    return Stream.concat(Stream.of(token), channels.stream().map(this::channel)).toList();
  }

  private Diagnosis channel(String channel) {
    try {
      api.look(channel);
      return Diagnosis.good(
          CHANNEL, Text.of("notices.slack.checkup.channel", channel).in(language));
    } catch (SlackFailure e) {
      return failed(channels.size() == 1 ? CHANNEL : CHANNEL + " " + channel, e);
    }
  }

  private static Diagnosis failed(String part, SlackFailure e) {
    return new Diagnosis(part, Condition.DEGRADED, e.failure().message(), Optional.empty());
  }

  private static Stream<String> scope(Permission permission) {
    return permission instanceof SlackScope needed ? Stream.of(needed.scope()) : Stream.empty();
  }
}
