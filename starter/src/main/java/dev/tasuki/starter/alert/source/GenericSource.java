package dev.tasuki.starter.alert.source;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.alert.sender.SignedTime;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.type.Values;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Any JSON, read by the integration's mapping in CEL. Without a mapping it is a CloudEvent. */
final class GenericSource implements AlertSource {
  private static final String LABEL = "labels.";

  /** Less than the seven days for which it is remembered that an alert had its run. */
  private static final Duration OLDEST = Duration.ofDays(3);

  /** If the signature has no timestamp, checks the times in the body to reject old requests. */
  @Override
  public Optional<String> authenticate(AlertDelivery post) {
    if (post.settings()
        .hmac()
        .filter(hmac -> hmac.form().timestampHeader().isEmpty())
        .isPresent()) {
      read(post).alerts().stream()
          .filter(alert -> alert.status() == Alert.Status.FIRING)
          .map(Alert::since)
          .max(Comparator.naturalOrder())
          .ifPresent(newest -> SignedTime.check(newest.toString(), post.received(), OLDEST));
    }
    return Optional.empty();
  }

  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson body = post.json();
    SortedMap<String, String> mapping = post.settings().mapping();
    SortedMap<String, String> headers = headers(post);
    Bindings bindings = Bindings.of(Map.of("body", body.value(), "headers", headers));
    PostedJson list = body;
    if (mapping.containsKey("each")) {
      list =
          json(Values.toJson(evaluate(mapping.get("each"), bindings).orElse("")), "mapping/each");
      if (!list.node().isArray()) {
        throw list.unexpected("", "[…]");
      }
    }
    AlertBatch.Gathering alerts = new AlertBatch.Gathering();
    for (PostedJson item :
        list.node().isArray()
            ? list.items("").stream().filter(it -> it.has("")).toList()
            : List.of(body)) {
      alerts.add(() ->
          mapping.isEmpty()
              ? cloudEvent(post, headers, item)
              : mapped(post, bindings.with("item", item.value())).detail(item));
    }
    return alerts.done(0);
  }

  /**
   * The visible headers, which never include a secret. A signed request exposes only signed
   * headers, because a replay could change the others.
   */
  private static SortedMap<String, String> headers(AlertDelivery post) {
    SortedMap<String, String> seen = new TreeMap<>(post.headers());
    seen.keySet()
        .removeIf(name ->
            !post.settings()
                    .hmac()
                    .map(hmac ->
                        name.equalsIgnoreCase(hmac.form().idHeader())
                            || name.equalsIgnoreCase(hmac.form().timestampHeader()))
                    .orElse(name.startsWith("ce-"))
                || post.settings().tokenHeader().filter(name::equalsIgnoreCase).isPresent());
    return seen;
  }

  private static AlertBuilder cloudEvent(
      AlertDelivery post, SortedMap<String, String> headers, PostedJson body) {
    boolean binary = headers.containsKey("ce-specversion");
    PostedJson event = binary ? json(headers, "headers") : body;
    String prefix = binary ? "/ce-" : "/";
    String type = event.required(prefix + "type");
    Optional<Duration> window = post.settings().window();
    String identity =
        event.required(prefix + "source")
            + " "
            + (window.isPresent()
                ? type + "/" + event.text(prefix + "subject")
                : event.required(prefix + "id"));
    AlertBuilder alert =
        new AlertBuilder(
                "generic",
                type,
                identity,
                event.has(prefix + "time") ? event.time(prefix + "time") : post.received())
            .oneEpisode()
            .detail(binary ? body : body.at("/data"));
    window.ifPresent(alert::window);
    Stream.of("source", "subject", "severity", "account", "region", "cluster", "service")
        .forEach(name -> alert.label(name, event.text(prefix + name)));
    return alert;
  }

  private static AlertBuilder mapped(AlertDelivery post, Bindings bindings) {
    SortedMap<String, String> mapping = post.settings().mapping();
    SortedMap<String, String> values = new TreeMap<>();
    mapping.forEach((key, expression) -> {
      if (!key.equals("each")) {
        evaluate(expression, bindings)
            .ifPresent(value ->
                values.put(
                    key,
                    Values.text(value)
                        .orElseThrow(
                            () -> PostedJson.unreadable(Text.of("mapping.not-text", key)))));
      }
    });
    PostedJson fields = json(values, "mapping");
    AlertBuilder alert =
        new AlertBuilder(
                "generic",
                fields.required("/name"),
                fields.required("/id"),
                mapping.containsKey("since") ? fields.time("/since") : post.received())
            .episode(mapping.containsKey("episode") ? fields.required("/episode") : "")
            .annotation("summary", fields.text("/summary"))
            .link(fields.text("/link"));
    post.settings().window().ifPresent(alert::window);
    Stream.of("severity", "account", "region", "cluster")
        .forEach(name -> alert.label(name, fields.text("/" + name)));
    values.forEach((key, value) -> {
      if (key.startsWith(LABEL)) {
        alert.label(key.substring(LABEL.length()), value);
      }
    });
    return switch (mapping.containsKey("status") ? fields.text("/status") : "firing") {
      case "firing" -> alert;
      case "resolved" ->
          post.settings().window().isPresent()
              ? alert.resolvedWithoutEpisode()
              : alert.status(Alert.Status.RESOLVED);
      case "ignored" -> alert.status(Alert.Status.IGNORED);
      default -> throw fields.unexpected("/status", "firing|resolved|ignored");
    };
  }

  /** Empty where the post lacks what the expression asks for. */
  private static Optional<Object> evaluate(String expression, Bindings bindings) {
    try {
      Object value = Expressions.evaluate(new Expression(expression), bindings);
      return value instanceof Optional<?> optional
          ? optional.map(Object.class::cast)
          : Optional.of(value);
    } catch (RunbookException e) {
      if (Expressions.lacksKey(e)) {
        return Optional.empty();
      }
      throw PostedJson.unreadable(Bounded.line(CauseText.message(e), 500));
    }
  }

  private static PostedJson json(Object value, String where) {
    return new PostedJson(Json.mapper().valueToTree(value), where);
  }
}
