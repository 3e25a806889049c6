package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.systems.pager.PagerDutyEvents.Event;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/** Pages groups, each by its own routing key. May be repeated: the same key is the same alert. */
public final class PageGroups implements EngineActivity<PageRequest, Paged> {
  private final PagerDutyEvents events;
  private final Locale language;
  private final RoutingKeys keys;
  private final ConsoleLinks console;

  /** Where the secret routing key of a group comes from; asked anew for each page. */
  @FunctionalInterface
  public interface RoutingKeys {
    /** Empty where no pager is configured for the group. */
    Optional<String> of(String group);
  }

  /**
   * Pages by one account.
   *
   * @param api base URL, without slash at its end
   */
  public PageGroups(
      String api, Outbound outbound, Locale language, RoutingKeys keys, ConsoleLinks console) {
    this.console = console;
    this.language = language;
    this.events = new PagerDutyEvents(api, outbound);
    this.keys = keys;
  }

  @Override
  public String name() {
    return ActivityNames.PAGE;
  }

  @Override
  public Class<PageRequest> input() {
    return PageRequest.class;
  }

  /**
   * Pages all groups at the same time, so that a pager that refuses or hangs delays no other.
   *
   * @throws RunbookException {@code TARGET_TRANSIENT}, with the result of each group, if another
   *     attempt may reach one more
   */
  @Override
  public Paged run(PageRequest request) {
    Map<String, CompletableFuture<Boolean>> pages = new LinkedHashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (String group : request.groups()) {
        pages.computeIfAbsent(
            group,
            _ ->
                CompletableFuture.supplyAsync(
                    () ->
                        trigger(
                            group,
                            request.key(),
                            request.summaryText(),
                            console.run(request.run().workflowId())),
                    threads));
      }
    }
    List<String> paged = new ArrayList<>();
    List<String> without = new ArrayList<>();
    List<Paged.Failed> failed = new ArrayList<>();
    boolean again = false;
    for (var page : pages.entrySet()) {
      try {
        (page.getValue().join() ? paged : without).add(page.getKey());
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof RunbookException cause)) {
          throw e;
        }
        failed.add(new Paged.Failed(page.getKey(), CauseText.message(cause)));
        again |= cause.error().category().passing();
      }
    }
    Paged result = new Paged(paged, without, failed);
    if (again) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, report(result));
    }
    return result;
  }

  private static Text report(Paged result) {
    return Text.sentences(
        Stream.of(
                result.groups().stream().map(group -> Text.of("notice.paged", group)),
                result.without().stream().map(group -> Text.of("notice.no-pager", group)),
                result.failed().stream().map(Paged.Failed::whyText))
            .flatMap(Function.identity())
            .toList());
  }

  /** Pages one group; false if it has no pager. */
  public boolean trigger(String group, String page, Text summary, Optional<String> link) {
    String line = ShortText.of(summary.in(language), PagerDutyEvents.LONGEST_SUMMARY);
    Map<String, Object> payload =
        Map.of("summary", line, "source", "tasuki", "severity", "critical");
    Optional<String> key = keys.of(group);
    key.ifPresent(it -> events.sendToGroup(group, it, new Event("trigger", page, payload, link)));
    return key.isPresent();
  }

  /** Sends a request the way that a page takes, and pages nobody; the status of the answer. */
  public int reach() throws IOException {
    return events.reach();
  }

  /** Whether the group has a pager. */
  public boolean has(String group) {
    return keys.of(group).isPresent();
  }

  /** Ends the page of this key; the pager ignores one that it does not know. */
  public void resolve(String group, String page) {
    keys.of(group)
        .ifPresent(key -> events.sendToGroup(group, key, new Event("resolve", page, Map.of())));
  }
}
