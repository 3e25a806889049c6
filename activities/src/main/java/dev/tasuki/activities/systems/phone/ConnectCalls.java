package dev.tasuki.activities.systems.phone;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AwsSystem;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.systems.CallPhone;
import dev.tasuki.configuration.systems.NamedSystem;
import java.util.Map;
import java.util.Optional;

/**
 * Amazon Connect: a contact flow reads the attribute {@code message} out, and sets {@code
 * acknowledged}.
 */
record ConnectCalls(AwsSystem connect) implements PhoneService {
  @Override
  public String place(String number, String message, String language, Attempt attempt) {
    NamedSystem system = connect.system();
    return connect
        .change(
            attempt,
            "StartOutboundVoiceContact",
            Map.of(
                "instanceId", system.required("instance"),
                "contactFlowId", system.required("flow"),
                "sourcePhoneNumber", system.required("from"),
                "destinationPhoneNumber", number,
                "attributes", Map.of("message", message, "language", language)))
        .id("/contactId");
  }

  @Override
  public Optional<CallPhone.Output> end(String id, Attempt attempt) {
    String instance = connect.system().required("instance");
    SystemAnswer contact =
        connect.read(attempt, "DescribeContact", Map.of("instanceId", instance, "contactId", id));
    if (!contact.has("/contact/disconnectTimestamp")) {
      return Optional.empty();
    }
    boolean acknowledged =
        connect
            .read(
                attempt,
                "GetContactAttributes",
                Map.of("instanceId", instance, "initialContactId", id))
            .line("/attributes/acknowledged", 10)
            .equals("true");
    return Optional.of(
        new CallPhone.Output(
            acknowledged || contact.has("/contact/connectedToSystemTimestamp"), acknowledged));
  }
}
