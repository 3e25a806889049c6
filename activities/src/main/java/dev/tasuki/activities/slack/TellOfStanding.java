package dev.tasuki.activities.slack;

import com.slack.api.model.Message;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.activities.webhook.WebhookNotice;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.NoticeTold;
import dev.tasuki.protocol.standing.ConfiguredStanding;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.standing.StandingNotice;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.start.Target;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.SlackMessage;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Posts a notice about a standing approval in the channel of its runbook, and to each webhook. */
public record TellOfStanding(
    TasukiConfiguration configuration, Optional<SlackApi> slack, ChatWebhooks webhooks)
    implements EngineActivity<StandingNotice, NoticeTold> {
  private static final Duration SKEW = Duration.ofMinutes(5);

  @Override
  public String name() {
    return ActivityNames.STANDING_NOTICE;
  }

  @Override
  public Class<StandingNotice> input() {
    return StandingNotice.class;
  }

  /** A chat that fails does not keep the notice from the others. */
  @Override
  public NoticeTold run(StandingNotice notice) {
    Target target = new ConfiguredStanding(configuration).target(notice.request().terms().target());
    List<RunbookException> failures = new ArrayList<>();
    for (NamedSystem chat : webhooks.of(List.of(target))) {
      try {
        webhooks.post(chat, forWebhook(notice));
      } catch (RunbookException e) {
        failures.add(e);
      }
    }
    NoticeTold told = new NoticeTold(slack.map(api -> post(api, notice, target)).orElse(""));
    if (!failures.isEmpty()) {
      failures.stream().skip(1).forEach(failures.getFirst()::addSuppressed);
      throw failures.getFirst();
    }
    return told;
  }

  private static Text title(StandingRecord request) {
    StandingTerms terms = request.terms();
    return Text.of(
        "standing.title",
        request.id(),
        terms.target().equals(Target.none().name())
            ? terms.runbook()
            : terms.runbook() + " (" + terms.target() + ")");
  }

  private WebhookNotice forWebhook(StandingNotice notice) {
    Locale language = configuration.language();
    String id = notice.request().id();
    ConsoleLinks links = ConsoleLinks.of(configuration);
    Text label = Text.of(notice.run().isPresent() ? "chat.button.stop" : "standing.button.show");
    return new WebhookNotice(
        id + ":" + notice.key(),
        title(notice.request()).in(language),
        List.of(notice.says().in(language), "tasuki standing show " + id),
        notice
            .run()
            .flatMap(links::run)
            .or(() -> links.standing(id))
            .map(address -> new WebhookNotice.Link(label.in(language), address)));
  }

  private String post(SlackApi api, StandingNotice notice, Target target) {
    String runbook = notice.request().terms().runbook();
    MessageMetadata mark =
        new MessageMetadata("standing:" + notice.request().id(), runbook, notice.key());
    return new RoutedChannels(configuration, runbook, target)
        .post((channel, language) -> {
          SlackApi.Place place = new SlackApi.Place(channel, Optional.empty(), false);
          return api.find(place, mark::isOn, notice.at().minus(SKEW))
              .map(Message::getTs)
              .orElseGet(() -> api.post(place, message(notice, language), mark));
        });
  }

  private SlackMessage message(StandingNotice notice, Locale language) {
    String id = notice.request().id();
    List<Block.Button> buttons = new ArrayList<>();
    notice
        .run()
        .ifPresent(run -> {
          buttons.add(
              Block.Button.of(Text.of("chat.button.stop").in(language), RunButtons.STOP, run));
          buttons.add(
              Block.Button.of(
                  Text.of("standing.button.revoke").in(language), RunButtons.REVOKE_STANDING, id));
        });
    buttons.add(
        Block.Button.of(
            Text.of("standing.button.show").in(language), RunButtons.SHOW_STANDING, id));
    String text =
        String.join(
                "\n",
                "*" + SlackText.line(title(notice.request()).in(language), 200) + "*",
                SlackText.said(notice.says().in(language), 1_500),
                notice.asks() ? approvers(notice.request().terms()) : "")
            .strip();
    return SlackMessage.of(
        text, List.of(Block.Section.of(text), new Block.Actions("standing", buttons)));
  }

  private String approvers(StandingTerms terms) {
    StandingJudge judge =
        new StandingJudge(new ConfiguredStanding(configuration), configuration.keys().verifier());
    return new Mentions(configuration, InstantSource.system())
        .all(
            judge.policies(terms).stream()
                .flatMap(it -> it.approvals().stream())
                .flatMap(List::stream)
                .distinct()
                .toList());
  }
}
