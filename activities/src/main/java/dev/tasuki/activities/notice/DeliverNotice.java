package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.dispatch.EngineAttempts;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.systems.pager.PageGroups;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Tells responders one notice of an incident, in the way that it names. May be repeated: Slack and
 * the pager know a notice by its key, and a mail or a call that may have gone out is not sent
 * again.
 */
public final class DeliverNotice implements EngineActivity<IncidentDelivery, IncidentTold> {
  private final TasukiConfiguration configuration;
  private final Function<String, Optional<Target>> places;
  private final ChatNotices chat;
  private final PagedNotices pager;
  private final PersonalNotices personal;

  /**
   * Delivers by the systems of a configuration.
   *
   * @param places the cluster or account of a name, by which a system is chosen
   */
  public DeliverNotice(
      TasukiConfiguration configuration,
      Addressees people,
      Function<String, Optional<Target>> places,
      HandlerList handlers,
      PageGroups groups,
      ChatNotices chat) {
    NoticeTexts texts = NoticeTexts.of(configuration);
    this.configuration = configuration;
    this.places = places;
    this.chat = chat;
    this.pager =
        new PagedNotices(configuration.incidents().pager(), people, handlers, groups, texts);
    this.personal = new PersonalNotices(people, handlers, texts);
  }

  @Override
  public String name() {
    return ActivityNames.INCIDENT_NOTICE;
  }

  @Override
  public Class<IncidentDelivery> input() {
    return IncidentDelivery.class;
  }

  @Override
  public IncidentTold run(IncidentDelivery delivery) {
    return switch (delivery.notice().way()) {
      case SLACK -> chat.post(delivery).orElseGet(() -> lacking(delivery));
      case PAGER -> attempt(delivery, pager::page);
      case PHONE ->
          has(delivery, SystemKind.CONNECT, SystemKind.TWILIO)
              ? attempt(delivery, personal::phone)
              : lacking(delivery);
      case MAIL ->
          has(delivery, SystemKind.SMTP, SystemKind.SES)
              ? attempt(delivery, personal::mail)
              : lacking(delivery);
    };
  }

  private IncidentTold attempt(
      IncidentDelivery delivery, BiFunction<IncidentDelivery, Attempt, IncidentTold> send) {
    return EngineAttempts.within(
        target(delivery),
        delivery.notice().key(),
        delivery.notice().at(),
        attempt -> send.apply(delivery, attempt));
  }

  private boolean has(IncidentDelivery delivery, SystemKind... kinds) {
    return !configuration.systems().serving(target(delivery), kinds).isEmpty();
  }

  private Target target(IncidentDelivery delivery) {
    return delivery.view().opening().targets().stream()
        .findFirst()
        .flatMap(places)
        .orElseGet(Target::none);
  }

  /** Reports the missing system only in the first round of a page. */
  private static IncidentTold lacking(IncidentDelivery delivery) {
    return new IncidentTold(
        List.of(),
        delivery.notice().round() > 1 ? List.of() : List.of(Text.of("notice.no-system")),
        Optional.empty());
  }
}
