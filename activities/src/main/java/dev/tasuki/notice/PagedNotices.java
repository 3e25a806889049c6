package dev.tasuki.notice;

import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.HandList;
import dev.tasuki.attempt.IncidentDelivery;
import dev.tasuki.attempt.IncidentTold;
import dev.tasuki.attempt.PageRequest;
import dev.tasuki.catalogue.people.PagerEvent;
import dev.tasuki.incident.IncidentNotice;
import dev.tasuki.incident.IncidentView;
import dev.tasuki.incident.rule.CallWay;
import dev.tasuki.incident.rule.IncidentSeverity;
import dev.tasuki.message.ShortText;
import dev.tasuki.pager.PageGroups;
import dev.tasuki.people.Addressees;
import dev.tasuki.people.Audience;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Pages by the service that {@code incidents.pager} names, or else each group by its own routing
 * key. The pager joins events of one key, so that a repeat wakes nobody twice.
 */
record PagedNotices(
    Optional<String> service,
    Addressees people,
    HandList hands,
    PageGroups groups,
    NoticeTexts texts) {
  private static final int LONGEST = 1_000;

  /** A pager that is away is asked again by the next attempt, after all others have been paged. */
  IncidentTold page(IncidentDelivery delivery, Attempt attempt) {
    Deliveries deliveries = new Deliveries(attempt, Integer.MAX_VALUE);
    IncidentNotice notice = delivery.notice();
    boolean over = notice.kind() == IncidentNotice.Kind.CALL_OVER;
    List<String> keys = over ? rounds(delivery) : List.of(notice.key());
    String summary = ShortText.of(texts.line(delivery, people.language()), LONGEST);
    String only = delivery.view().opening().restrictedTo();
    if (service.isPresent() && only.isEmpty()) {
      for (String key : keys) {
        PagerEvent.Input event =
            new PagerEvent.Input(
                over ? "resolve" : "trigger",
                key,
                service.get(),
                summary,
                urgency(delivery.view()));
        deliveries.repeatable(
            service.get(), () -> deliveries.act(key, hands.of(PagerEvent.CONTRACT), event));
      }
      return deliveries.told();
    }
    // The pager of any other group would tell people outside a restricted incident of it.
    for (String name : only.isEmpty() ? notice.to() : List.of(only)) {
      String group = Audience.group(name, people.people());
      if (groups.has(group)) {
        for (String key : keys) {
          deliveries.repeatable(
              name,
              over
                  ? () -> groups.resolve(group, key)
                  : () ->
                      groups.run(
                          new PageRequest(attempt.call().run(), key, List.of(group), summary)));
        }
      } else if (!over && notice.round() <= 1) {
        deliveries.miss("%s has no pager in tasuki.yml".formatted(name));
      }
    }
    return deliveries.told();
  }

  private static List<String> rounds(IncidentDelivery delivery) {
    IncidentNotice notice = delivery.notice();
    return IntStream.rangeClosed(1, notice.round())
        .mapToObj(
            round ->
                IncidentNotice.callKey(
                    delivery.view().id(), notice.subject(), round, CallWay.PAGER))
        .toList();
  }

  /** PagerDuty wakes people for both of these, and may not for a warning. */
  private static String urgency(IncidentView view) {
    return view.severity().above(IncidentSeverity.SEV3) ? "critical" : "error";
  }
}
