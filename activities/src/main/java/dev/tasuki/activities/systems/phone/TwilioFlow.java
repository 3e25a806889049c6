package dev.tasuki.activities.systems.phone;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.catalogue.systems.CallPhone;
import dev.tasuki.values.json.Json;
import java.util.Map;
import java.util.Optional;

/**
 * Twilio Studio: a flow makes the call, and sets the variables {@code answered} and {@code
 * acknowledged}.
 */
record TwilioFlow(SystemClient twilio, String flow) implements PhoneService {
  private static final String EXECUTIONS = "/v2/Flows/{}/Executions";

  @Override
  public String place(String number, String message, String language, Attempt attempt) {
    return twilio
        .request("POST", EXECUTIONS, flow)
        .form(
            Map.of(
                "To",
                number,
                "From",
                twilio.system().required("from"),
                "Parameters",
                Json.write(Map.of("message", message, "language", language))))
        .change(attempt)
        .id("/sid");
  }

  @Override
  public Optional<CallPhone.Output> end(String id, Attempt attempt) {
    if (!twilio
        .request("GET", EXECUTIONS + "/{}", flow, id)
        .read()
        .text("/status")
        .equals("ended")) {
      return Optional.empty();
    }
    SystemAnswer context = twilio.request("GET", EXECUTIONS + "/{}/Context", flow, id).read();
    if (!context.has("/context/flow")) {
      throw context.unexpected("/context/flow");
    }
    SystemAnswer variables = context.at("/context/flow/variables");
    boolean acknowledged = variables.line("/acknowledged", 10).equals("true");
    return Optional.of(
        new CallPhone.Output(
            acknowledged || variables.line("/answered", 10).equals("true"), acknowledged));
  }
}
