package dev.tasuki.activities.systems.phone;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.catalogue.systems.CallPhone;
import java.util.Map;
import java.util.Optional;

/**
 * Calls through Twilio without a Studio flow. Twilio reports key presses only to a webhook, so
 * these calls cannot be acknowledged.
 */
record TwilioCalls(SystemClient twilio) implements PhoneService {
  private static final String CALLS = "/2010-04-01/Accounts/{}/Calls";

  @Override
  public String place(String number, String message, String language, Attempt attempt) {
    String voice = language.equals("ja-JP") ? "Polly.Mizuki" : "Polly.Joanna";
    String say = "<Say voice=\"%s\" language=\"%s\">%s</Say>".formatted(voice, language, message);
    return twilio
        .request("POST", CALLS + ".json", twilio.system().required("account-sid"))
        .form(
            Map.of(
                "To",
                number,
                "From",
                twilio.system().required("from"),
                "Twiml",
                "<Response>" + say + "<Pause/>" + say + "</Response>"))
        .change(attempt)
        .id("/sid");
  }

  @Override
  public Optional<CallPhone.Output> end(String id, Attempt attempt) {
    SystemAnswer call =
        twilio
            .request("GET", CALLS + "/{}.json", twilio.system().required("account-sid"), id)
            .read();
    return switch (call.text("/status")) {
      case "queued", "initiated", "ringing", "in-progress" -> Optional.empty();
      case "completed" -> Optional.of(new CallPhone.Output(true, false));
      case "busy", "no-answer", "failed", "canceled" ->
          Optional.of(new CallPhone.Output(false, false));
      default -> throw call.unexpected("/status");
    };
  }
}
