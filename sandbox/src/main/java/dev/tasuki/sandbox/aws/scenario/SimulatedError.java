package dev.tasuki.sandbox.aws.scenario;

import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.Optional;

/** The error specified by a scenario entry; omitted fields get defaults. */
record SimulatedError(Optional<String> code, Optional<String> message, Optional<Integer> status) {
  /** Empty if the entry names no code. */
  Optional<Response> answer(WireCall call) {
    return code.map(named -> answer(call, call.statusOf(named), named, named));
  }

  Response throttled(WireCall call) {
    String said = "Rate exceeded";
    return switch (call.protocol()) {
      case EC2 -> answer(call, 503, "RequestLimitExceeded", said);
      case QUERY, REST_XML ->
          call.operation().serviceName().equals("s3")
              ? answer(call, 503, "SlowDown", said)
              : answer(call, 400, "Throttling", said);
      case JSON, CBOR, RPC_V2_CBOR -> answer(call, 400, "ThrottlingException", said);
      case REST_JSON -> answer(call, 429, "TooManyRequestsException", said);
    };
  }

  Response denied(WireCall call) {
    String said = "User is not authorized to perform: " + call.operation().fullName();
    return switch (call.protocol()) {
      case EC2 -> answer(call, 403, "UnauthorizedOperation", said);
      case QUERY, REST_XML -> answer(call, 403, "AccessDenied", said);
      case JSON, CBOR, RPC_V2_CBOR -> answer(call, 400, "AccessDeniedException", said);
      case REST_JSON -> answer(call, 403, "AccessDeniedException", said);
    };
  }

  Response internal(WireCall call) {
    return answer(call, 500, "InternalFailure", "An internal error occurred.");
  }

  private Response answer(WireCall call, int usualStatus, String usualCode, String usualMessage) {
    return call.error(
        status.orElse(usualStatus), code.orElse(usualCode), message.orElse(usualMessage));
  }
}
