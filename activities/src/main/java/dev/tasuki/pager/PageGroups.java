package dev.tasuki.pager;

import dev.tasuki.activity.EngineActivity;
import dev.tasuki.attempt.ActivityNames;
import dev.tasuki.attempt.PageRequest;
import dev.tasuki.attempt.Paged;
import dev.tasuki.json.Json;
import dev.tasuki.message.Sentences;
import dev.tasuki.message.ShortText;
import dev.tasuki.problem.CauseText;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pages groups, each by its own routing key, through {@code POST /v2/enqueue} of PagerDuty's Events
 * API v2. May be repeated: the same {@code dedup_key} is the same alert there.
 */
public final class PageGroups implements EngineActivity<PageRequest, Paged> {
  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final int LONGEST_SUMMARY = 1024;
  private static final int LONGEST_KEY = 255;

  private final URI events;
  private final Locale language;
  private final RoutingKeys keys;
  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(CONNECT).version(HttpClient.Version.HTTP_1_1).build();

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
  public PageGroups(String api, Locale language, RoutingKeys keys) {
    this.language = language;
    this.events = URI.create(api + "/v2/enqueue");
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
                    () -> trigger(group, request.key(), request.summary()), threads));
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
        failed.add(new Paged.Failed(page.getKey(), String.valueOf(cause.getMessage())));
        again |= cause.error().category().passing();
      }
    }
    Paged result = new Paged(paged, without, failed);
    if (again) {
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, report(result));
    }
    return result;
  }

  private static String report(Paged result) {
    return Stream.of(
            result.groups().stream().map(group -> "%s was paged".formatted(group)),
            result.without().stream()
                .map(group -> "%s has no pager in tasuki.yml".formatted(group)),
            result.failed().stream().map(Paged.Failed::why))
        .flatMap(Function.identity())
        .collect(Collectors.joining("; "));
  }

  /** Pages one group; false if it has no pager. */
  public boolean trigger(String group, String page, String summary) {
    Optional<String> key = keys.of(group);
    key.ifPresent(it -> send(group, body(it, page, summary)));
    return key.isPresent();
  }

  /** Whether the group has a pager. */
  public boolean has(String group) {
    return keys.of(group).isPresent();
  }

  /** Ends the page of this key; the pager ignores one that it does not know. */
  public void resolve(String group, String page) {
    keys.of(group)
        .ifPresent(
            key ->
                send(
                    group,
                    Json.write(
                        new TreeMap<>(
                            Map.of(
                                "routing_key",
                                key,
                                "event_action",
                                "resolve",
                                "dedup_key",
                                dedup(page))))));
  }

  private void send(String group, String event) {
    HttpRequest post =
        HttpRequest.newBuilder(events)
            .timeout(ANSWER)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(event))
            .build();
    int status;
    try {
      status = http.send(post, HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT,
          "the pager of \"" + group + "\" did not answer (" + CauseText.of(e) + ")",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.CANCELLED, "paging was stopped", e);
    }
    if (status == 429 || status >= 500) {
      throw new RunbookException(
          RunbookError.TARGET_TRANSIENT, "the pager of \"" + group + "\" answers " + status);
    }
    if (status != 202) {
      throw new RunbookException(
          RunbookError.TARGET_DENIED,
          "the pager of \"%s\" answers %d; see that its routing key is one of Events API v2"
              .formatted(group, status));
    }
  }

  private String body(String key, String page, String summary) {
    SortedMap<String, Object> payload = new TreeMap<>();
    payload.put("summary", ShortText.of(Sentences.in(summary, language), LONGEST_SUMMARY));
    payload.put("source", "tasuki");
    payload.put("severity", "critical");
    SortedMap<String, Object> event = new TreeMap<>();
    event.put("routing_key", key);
    event.put("event_action", "trigger");
    event.put("dedup_key", dedup(page));
    event.put("payload", payload);
    event.put("client", "Tasuki");
    return Json.write(event);
  }

  /** A longer one is named by its digest. */
  private static String dedup(String key) {
    return key.length() <= LONGEST_KEY ? key : Json.digestOfText(key);
  }
}
