package dev.tasuki.starter.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.api.AnswerRequest;
import dev.tasuki.api.CloseRequest;
import dev.tasuki.api.CommandRequest;
import dev.tasuki.api.DecisionRequest;
import dev.tasuki.api.DrillAbortRequest;
import dev.tasuki.api.DrillRequest;
import dev.tasuki.api.FreezeRequest;
import dev.tasuki.api.ReviewRequest;
import dev.tasuki.api.ScheduleRequest;
import dev.tasuki.api.StartRequest;
import dev.tasuki.api.SwitchRequest;
import dev.tasuki.api.TakeRequest;
import dev.tasuki.json.Json;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Verdict;
import dev.tasuki.record.WayOn;
import dev.tasuki.starter.text.BodyLimit;
import dev.tasuki.starter.text.Bounded;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Bodies of requests, read with messages for the person who wrote them. */
final class RequestBodies {
  private RequestBodies() {}

  static StartRequest start(byte[] body) {
    Fields fields = Fields.of(body, StartRequest.class);
    return new StartRequest(
        fields.required("runbook"),
        fields.text("target"),
        fields.values("parameters"),
        fields.text("mode"),
        fields.text("reason"),
        fields.text("definition"),
        fields.text("incident").map(String::strip),
        Optional.of(fields.truth("drill")));
  }

  /** Revision 0 and an empty digest where they were left out: the open question is shown then. */
  static DecisionRequest decision(byte[] body) {
    Fields fields = Fields.of(body, DecisionRequest.class);
    String verdict = fields.required("verdict");
    return new DecisionRequest(
        fields.required("gate"),
        fields.number("revision"),
        fields.text("digest").orElse(""),
        Arrays.stream(Verdict.values())
            .filter(v -> v.name().toLowerCase(Locale.ROOT).equals(verdict))
            .findFirst()
            .orElseThrow(() -> Fields.wrong("verdict", verdict, "approve or deny")),
        fields.text("reason").orElse(""),
        fields.clickId(),
        fields.text("confirmation"),
        fields.truth("breakGlass"));
  }

  static ReviewRequest review(byte[] body) {
    Fields fields = Fields.of(body, ReviewRequest.class);
    return new ReviewRequest(fields.required("note"), fields.clickId());
  }

  static TakeRequest take(byte[] body) {
    Fields fields = Fields.of(body, TakeRequest.class);
    return new TakeRequest(
        fields.required("key"), fields.text("reason").orElse(""), fields.clickId());
  }

  static ScheduleRequest schedule(byte[] body) {
    Fields fields = Fields.of(body, ScheduleRequest.class);
    return new ScheduleRequest(
        fields.required("id"), fields.truth("paused"), fields.required("reason"));
  }

  static CloseRequest close(byte[] body) {
    Fields fields = Fields.of(body, CloseRequest.class);
    return new CloseRequest(
        fields.required("runbook"),
        fields.required("target"),
        fields.text("reason").orElse(""),
        fields.clickId());
  }

  static AnswerRequest answer(byte[] body) {
    Fields fields = Fields.of(body, AnswerRequest.class);
    return new AnswerRequest(
        fields.required("step"),
        fields.number("revision"),
        fields.values("fields"),
        fields.numbers("ticked"),
        fields.clickId());
  }

  static SwitchRequest turn(byte[] body) {
    Fields fields = Fields.of(body, SwitchRequest.class);
    return new SwitchRequest(
        fields.required("action"),
        fields.text("run"),
        fields.text("target"),
        fields.truth("everything"),
        fields.text("reason").orElse(""),
        fields.clickId());
  }

  static DrillRequest drill(byte[] body) {
    Fields fields = Fields.of(body, DrillRequest.class);
    return new DrillRequest(fields.required("scenario"), fields.clickId());
  }

  static DrillAbortRequest drillAbort(byte[] body) {
    return new DrillAbortRequest(Fields.of(body, DrillAbortRequest.class).required("word"));
  }

  static FreezeRequest freeze(byte[] body) {
    Fields fields = Fields.of(body, FreezeRequest.class);
    return new FreezeRequest(
        fields.required("action"),
        fields.required("name"),
        fields.texts("targets"),
        fields.texts("environments"),
        fields.text("until").map(text -> moment("until", text)),
        fields.texts("approvers"),
        fields.text("reason").orElse(""),
        fields.clickId());
  }

  static Instant moment(String name, String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw Fields.wrong(name, text, "a moment with its zone, such as 2026-11-22T09:00:00Z");
    }
  }

  static CommandRequest command(byte[] body) {
    Fields fields = Fields.of(body, CommandRequest.class);
    String wayOn = fields.required("wayOn");
    return new CommandRequest(
        fields.text("step").orElse(""),
        fields.number("revision"),
        Arrays.stream(WayOn.values())
            .filter(way -> way.word().equals(wayOn))
            .findFirst()
            .orElseThrow(
                () -> Fields.wrong("wayOn", wayOn, "retry, skip, done, undo, abort or pass")),
        fields.truth("undo"),
        fields.text("reason").orElse(""),
        fields.clickId(),
        fields.values("fields"),
        fields.text("proof").orElse(""));
  }

  record Fields(ObjectNode node) {
    /** The body may have only fields that the request has. */
    static Fields of(byte[] body, Class<? extends Record> request) {
      List<String> known = names(request);
      JsonNode root;
      try {
        root = Json.mapper().readTree(BodyLimit.check(body));
      } catch (JsonProcessingException e) {
        throw new RunbookException(RunbookError.USAGE_WRONG, "the body is no JSON; send an object");
      } catch (IOException e) {
        throw new RunbookException(RunbookError.USAGE_WRONG, "the body is no UTF-8 text");
      }
      if (!(root instanceof ObjectNode object)) {
        throw new RunbookException(
            RunbookError.USAGE_WRONG, "the body is no JSON object; expected one with " + known);
      }
      return of(object, request);
    }

    static Fields of(ObjectNode object, Class<? extends Record> request) {
      List<String> known = names(request);
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        if (!known.contains(field.getKey())) {
          throw new RunbookException(
              RunbookError.USAGE_WRONG,
              "the body has a field \""
                  + Bounded.line(field.getKey(), 60)
                  + "\"; expected only "
                  + String.join(", ", known));
        }
      }
      return new Fields(object);
    }

    String required(String name) {
      return text(name).filter(text -> !text.isBlank()).orElseThrow(() -> missing(name));
    }

    static RunbookException missing(String name) {
      return new RunbookException(RunbookError.USAGE_WRONG, "the body has no \"" + name + "\"");
    }

    private static List<String> names(Class<? extends Record> request) {
      return Arrays.stream(request.getRecordComponents()).map(RecordComponent::getName).toList();
    }

    /** A new one where the caller sent none. */
    String clickId() {
      return text("clickId").orElseGet(() -> UUID.randomUUID().toString());
    }

    /** Empty where the field is missing or null; a value that does not fit is refused. */
    private Optional<JsonNode> find(String name, Predicate<JsonNode> fits, String expected) {
      JsonNode value = node.path(name);
      if (value.isMissingNode() || value.isNull()) {
        return Optional.empty();
      }
      if (!fits.test(value)) {
        throw wrong(name, value.toString(), expected);
      }
      return Optional.of(value);
    }

    private Stream<JsonNode> items(String name, Predicate<JsonNode> fits, String expected) {
      return find(name, list -> list.isArray() && list.valueStream().allMatch(fits), expected)
          .stream()
          .flatMap(JsonNode::valueStream);
    }

    Optional<String> text(String name) {
      return find(name, JsonNode::isTextual, "text").map(JsonNode::asText);
    }

    int number(String name) {
      return find(name, JsonNode::isInt, "a whole number").map(JsonNode::asInt).orElse(0);
    }

    List<Integer> numbers(String name) {
      return items(name, JsonNode::isInt, "a list of whole numbers").map(JsonNode::asInt).toList();
    }

    List<String> texts(String name) {
      return items(name, JsonNode::isTextual, "a list of names").map(JsonNode::asText).toList();
    }

    boolean truth(String name) {
      return find(name, JsonNode::isBoolean, "true or false")
          .map(JsonNode::asBoolean)
          .orElse(false);
    }

    SortedMap<String, Object> values(String name) {
      return find(name, JsonNode::isObject, "an object of names and values")
          .map(Json::tree)
          .orElseGet(TreeMap::new);
    }

    static RunbookException wrong(String name, String value, String expected) {
      return new RunbookException(
          RunbookError.USAGE_WRONG,
          "\"" + name + "\" is \"" + Bounded.line(value, 60) + "\"; expected " + expected);
    }
  }
}
