package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.recipient.Audience;
import dev.tasuki.activities.systems.pager.PageGroups;
import dev.tasuki.catalogue.systems.PagerEvent;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Pages by the service that {@code incidents.pager} names, or else each group by its own routing
 * key. The pager joins events of one key, so that a repeat wakes nobody twice.
 */
record PagedNotices(
    Optional<String> service,
    Addressees people,
    HandlerList handlers,
    PageGroups groups,
    NoticeTexts texts) {
  private static final int LONGEST = 1_000;

  /** All groups are paged at the same time. The incident asks a pager that is away again. */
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
                texts
                    .link(delivery)
                    .map(link ->
                        ShortText.of(summary, Math.max(100, LONGEST - 1 - link.length()))
                            + " "
                            + link)
                    .orElse(summary),
                urgency(delivery.view()));
        deliveries.repeatable(
            service.get(),
            () -> {
              var _ = deliveries.act(key, handlers.of(PagerEvent.CONTRACT), event);
              return true;
            });
      }
      return deliveries.soFar();
    }
    // Paging any other group would disclose a restricted incident.
    List<String> names = only.isEmpty() ? notice.to() : List.of(only);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String name : names) {
        String group = Audience.group(name, people.people());
        BooleanSupplier sending =
            over ? () -> resolve(group, keys) : () -> trigger(name, delivery, summary, deliveries);
        threads.execute(() -> deliveries.repeatable(name, sending));
      }
    }
    return deliveries.soFar();
  }

  private boolean trigger(
      String name, IncidentDelivery delivery, String summary, Deliveries deliveries) {
    IncidentNotice notice = delivery.notice();
    boolean paged =
        groups.trigger(
            Audience.group(name, people.people()),
            notice.key(),
            Text.literal(summary),
            texts.link(delivery));
    if (!paged && notice.round() <= 1) {
      deliveries.miss(Text.of("notice.no-pager", name));
    }
    return paged;
  }

  private boolean resolve(String group, List<String> keys) {
    keys.forEach(key -> groups.resolve(group, key));
    return groups.has(group);
  }

  private static List<String> rounds(IncidentDelivery delivery) {
    IncidentNotice notice = delivery.notice();
    return IntStream.rangeClosed(1, notice.round())
        .mapToObj(round ->
            IncidentNotice.callKey(
                delivery.view().id(), notice.subject(), round, PagingMethod.PAGER))
        .toList();
  }

  /** PagerDuty wakes responders for both of these, and may not for a warning. */
  private static String urgency(IncidentView view) {
    return view.severity().above(IncidentSeverity.SEV3) ? "critical" : "error";
  }
}
