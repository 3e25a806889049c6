package dev.tasuki.starter.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.DrillAbortRequest;
import dev.tasuki.protocol.api.DrillRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.IncidentRequest;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.OpenIncidentRequest;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.RevocationRequest;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/** Reads the body of each request into its record, and names the fields that it requires. */
final class RequestBodies {
  private static final String TYPE = "type";
  private static final SortedMap<String, Class<? extends Record>> COMMANDS =
      IncidentCommandNames.declared();

  private RequestBodies() {}

  static StartRequest start(byte[] body) {
    StartRequest it = read(body, StartRequest.class, "runbook");
    return new StartRequest(
        it.runbook(),
        it.target(),
        it.parameters(),
        it.mode(),
        it.reason(),
        it.definition(),
        it.incident().map(String::strip),
        it.drill());
  }

  static OneOffRequest oneOff(byte[] body) {
    return read(body, OneOffRequest.class);
  }

  static DelayedStartRequest delayedStart(byte[] body) {
    BodyFields fields = BodyFields.of(body, DelayedStartRequest.class);
    return new DelayedStartRequest(
        start(fields.object("start").toString().getBytes(StandardCharsets.UTF_8)),
        BodyFields.moment("at", fields.required("at")));
  }

  /** Without revision and digest, the answer shows the open approval request. */
  static DecisionRequest decision(byte[] body) {
    return read(body, DecisionRequest.class, "verdict", "gate");
  }

  static StandingRequest standing(byte[] body) {
    return read(body, StandingRequest.class, "from", "reason");
  }

  static GrantRequest grant(byte[] body) {
    return read(body, GrantRequest.class, "digest");
  }

  static RevocationRequest revocation(byte[] body) {
    return read(body, RevocationRequest.class, "reason");
  }

  static ReviewRequest review(byte[] body) {
    return read(body, ReviewRequest.class, "note");
  }

  static TakeRequest take(byte[] body) {
    return read(body, TakeRequest.class, "key");
  }

  static ScheduleRequest schedule(byte[] body) {
    return read(body, ScheduleRequest.class, "id", "reason");
  }

  static CloseRequest close(byte[] body) {
    return read(body, CloseRequest.class, "runbook", "target");
  }

  static AnswerRequest answer(byte[] body) {
    return read(body, AnswerRequest.class, "step");
  }

  static SwitchRequest turn(byte[] body) {
    return read(body, SwitchRequest.class, "action");
  }

  static DrillRequest drill(byte[] body) {
    return read(body, DrillRequest.class, "scenario");
  }

  static DrillAbortRequest drillAbort(byte[] body) {
    return read(body, DrillAbortRequest.class, "word");
  }

  static FreezeRequest freeze(byte[] body) {
    return read(body, FreezeRequest.class, "action", "name");
  }

  static ShiftRequest shift(byte[] body) {
    return read(body, ShiftRequest.class, "action", "schedule");
  }

  static CommandRequest command(byte[] body) {
    return read(body, CommandRequest.class, "wayOn");
  }

  static OpenIncidentRequest openIncident(byte[] body) {
    BodyFields fields = BodyFields.of(body, OpenIncidentRequest.class);
    Map<String, Object> opening = stripped(fields.object("opening"), IncidentOpening.class);
    return new OpenIncidentRequest(Json.convert(opening, IncidentOpening.class), fields.clickId());
  }

  static IncidentRequest incidentCommand(byte[] body) {
    BodyFields fields = BodyFields.of(body, IncidentRequest.class);
    ObjectNode command = fields.object("command");
    String word = new BodyFields(command).required(TYPE);
    Class<? extends Record> type = COMMANDS.get(word);
    if (type == null) {
      throw BodyFields.wrong(TYPE, word, Text.literal(String.join(", ", COMMANDS.keySet())));
    }
    command.remove(TYPE);
    Map<String, Object> values = stripped(command, type);
    values.put(TYPE, word);
    return new IncidentRequest(Json.convert(values, IncidentCommand.class), fields.clickId());
  }

  private static <T extends Record> T read(byte[] body, Class<T> request, String... required) {
    BodyFields fields = BodyFields.of(body, request);
    List.of(required).forEach(fields::required);
    return Json.convert(fields.valuesOf(request, UnaryOperator.identity()), request);
  }

  private static Map<String, Object> stripped(ObjectNode object, Class<? extends Record> type) {
    return BodyFields.of(object, type).valuesOf(type, String::strip);
  }
}
