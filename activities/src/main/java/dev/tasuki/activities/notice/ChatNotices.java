package dev.tasuki.activities.notice;

import dev.tasuki.activities.slack.IncidentPosts;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.activities.webhook.WebhookNotice;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Posts a notice of an incident in Slack and by the webhooks, of which either may be missing.
 *
 * @param places the cluster or account of a name
 */
public record ChatNotices(
    Optional<IncidentPosts> slack,
    ChatWebhooks webhooks,
    Function<String, Optional<Target>> places,
    TasukiConfiguration configuration) {

  /** Empty where there is no chat for it. */
  public Optional<IncidentTold> post(IncidentDelivery delivery) {
    IncidentOpening opening = delivery.view().opening();
    // Whoever is in a chat may be outside the group of a restricted incident.
    List<NamedSystem> chats =
        opening.restrictedTo().isEmpty()
            ? webhooks.of(
                opening.targets().stream().flatMap(name -> places.apply(name).stream()).toList())
            : List.of();
    if (chats.isEmpty()) {
      return slack.map(posts -> posts.post(delivery));
    }
    List<RunbookException> failures = new CopyOnWriteArrayList<>();
    Optional<IncidentTold> inSlack;
    WebhookNotice notice = notice(delivery);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      chats.forEach(chat -> threads.execute(() -> post(chat, notice, failures)));
      inSlack = slack.map(posts -> posts.post(delivery));
    }
    List<Text> missed = new ArrayList<>(inSlack.map(IncidentTold::missedTexts).orElse(List.of()));
    failures.forEach(failure -> missed.add(failure.text()));
    // Sending it again makes all later notices wait, those in Slack too.
    boolean again =
        slack.isEmpty() && failures.stream().anyMatch(it -> it.error().category().passing());
    return Optional.of(
        new IncidentTold(
            inSlack.map(IncidentTold::reached).orElse(List.of()), missed, Optional.empty(), again));
  }

  private void post(NamedSystem chat, WebhookNotice notice, List<RunbookException> failures) {
    try {
      webhooks.post(chat, notice);
    } catch (RunbookException e) {
      failures.add(e);
    }
  }

  private WebhookNotice notice(IncidentDelivery delivery) {
    Locale language = configuration.language();
    NoticeTexts texts = NoticeTexts.of(configuration);
    return new WebhookNotice(
        delivery.view().opened() + ":" + delivery.notice().key(),
        texts.subject(delivery, language),
        texts.posted(delivery, language),
        texts.link(delivery).map(address -> new WebhookNotice.Link(texts.open(language), address)));
  }
}
