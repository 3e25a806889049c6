package dev.tasuki.sandbox.slack;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** What the workspace holds. Every method is atomic. */
final class Workspace {
  /** So that no two channels have a message of the same timestamp. */
  private static final AtomicLong STAMPS = new AtomicLong();

  private static final int RESPONSES = 5;
  private static final Duration RESPONSE = Duration.ofMinutes(30);

  private final Clock clock;
  private final SequencedMap<String, ChannelMessage> messages = new LinkedHashMap<>();
  private final Set<String> pins = new HashSet<>();
  private final List<EphemeralMessage> ephemerals = new ArrayList<>();
  private final List<SlackCall> calls = new ArrayList<>();
  private final Map<String, Trigger> triggers = new HashMap<>();
  private final Map<String, Response> responses = new HashMap<>();
  private final Map<String, OpenView> views = new HashMap<>();

  /** How long the answer of the app is waited for, and a trigger id is good. */
  volatile Duration patience = Duration.ofSeconds(3);

  private long number;
  private long version;

  Workspace(Clock clock) {
    this.clock = clock;
  }

  private record Trigger(String user, Instant until, boolean used) {}

  private record Response(String user, Instant until, int left) {}

  synchronized ChannelMessage post(
      Optional<String> thread,
      boolean broadcast,
      String text,
      List<Map<String, Object>> blocks,
      Optional<Map<String, Object>> metadata) {
    ChannelMessage message = new ChannelMessage(ts(), thread, broadcast, text, blocks, metadata, 0);
    messages.put(message.ts(), message);
    changed();
    return message;
  }

  synchronized void put(ChannelMessage message) {
    messages.put(message.ts(), message);
    changed();
  }

  synchronized boolean remove(String ts) {
    changed();
    return messages.remove(ts) != null;
  }

  /** False if it is pinned already. */
  synchronized boolean pin(String ts) {
    return pins.add(ts);
  }

  synchronized List<ChannelMessage> pinned() {
    return messages.values().stream().filter(message -> pins.contains(message.ts())).toList();
  }

  synchronized Optional<ChannelMessage> message(String ts) {
    return Optional.ofNullable(messages.get(ts));
  }

  synchronized List<ChannelMessage> messages() {
    return List.copyOf(messages.values());
  }

  synchronized EphemeralMessage tell(String user, String text, List<Map<String, Object>> blocks) {
    EphemeralMessage message = new EphemeralMessage(ts(), user, text, blocks);
    ephemerals.add(message);
    changed();
    return message;
  }

  synchronized List<EphemeralMessage> ephemerals(String user) {
    return ephemerals.stream().filter(e -> e.user().equals(user)).toList();
  }

  synchronized void record(SlackCall call) {
    calls.add(call);
    changed();
  }

  synchronized List<SlackCall> calls() {
    return List.copyOf(calls);
  }

  synchronized String trigger(String user) {
    String id = "trigger." + ++number;
    triggers.put(id, new Trigger(user, clock.instant().plus(patience), false));
    return id;
  }

  /** Slack's word for what is wrong with a trigger; empty if it may be used, once, now. */
  synchronized Optional<String> useTrigger(String id) {
    Trigger trigger = triggers.get(id);
    if (trigger == null) {
      return Optional.of("invalid_trigger_id");
    }
    if (trigger.used()) {
      return Optional.of("exchanged_trigger_id");
    }
    triggers.put(id, new Trigger(trigger.user(), trigger.until(), true));
    return clock.instant().isAfter(trigger.until())
        ? Optional.of("expired_trigger_id")
        : Optional.empty();
  }

  synchronized OpenView open(String trigger, Map<String, Object> view) {
    Trigger by = triggers.get(trigger);
    if (by == null) {
      throw new IllegalStateException("no such trigger: " + trigger);
    }
    OpenView open = new OpenView("V" + ++number, by.user(), view, 0, Map.of(), Map.of());
    views.put(by.user(), open);
    changed();
    return open;
  }

  synchronized Optional<OpenView> view(String user) {
    return Optional.ofNullable(views.get(user));
  }

  /** The window after the change; empty if it is closed. */
  synchronized Optional<OpenView> changeView(String id, UnaryOperator<OpenView> change) {
    Optional<OpenView> after =
        views.values().stream().filter(open -> open.id().equals(id)).findFirst().map(change);
    after.ifPresent(open -> views.put(open.user(), open));
    changed();
    return after;
  }

  synchronized void closeView(String user) {
    views.remove(user);
    changed();
  }

  /** The last part of a response URL. */
  synchronized String response(String user) {
    String id = "R" + ++number;
    responses.put(id, new Response(user, clock.instant().plus(RESPONSE), RESPONSES));
    return id;
  }

  /** Tells by a response URL; false if that is unknown, used up or too old. */
  synchronized boolean respond(String id, String text, List<Map<String, Object>> blocks) {
    Response response = responses.get(id);
    if (response == null || response.left() == 0 || clock.instant().isAfter(response.until())) {
      return false;
    }
    responses.put(id, new Response(response.user(), response.until(), response.left() - 1));
    tell(response.user(), text, blocks);
    return true;
  }

  /** Waits until something is newer than the version that was seen, or the time is up. */
  synchronized long awaitNewer(long seen, Duration most) throws InterruptedException {
    long end = System.nanoTime() + most.toNanos();
    for (long left = most.toNanos(); version <= seen && left > 0; left = end - System.nanoTime()) {
      wait(left / 1_000_000 + 1);
    }
    return version;
  }

  private void changed() {
    version++;
    notifyAll();
  }

  private String ts() {
    return String.format(
        Locale.ROOT,
        "%d.%06d",
        clock.instant().getEpochSecond(),
        STAMPS.incrementAndGet() % 1_000_000);
  }
}
