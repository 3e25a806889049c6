package dev.tasuki.sandbox.aws.wire;

import static dev.tasuki.sandbox.aws.wire.XmlBodies.element;

import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Errors as each protocol writes them. */
final class WireErrors {
  private WireErrors() {}

  static Response write(
      WireProtocol protocol, boolean s3, int status, String code, String message) {
    String id = UUID.randomUUID().toString();
    SortedMap<String, String> headers = headers(protocol, id);
    if (!protocol.xml()) {
      headers.put("x-amzn-ErrorType", code);
      Content body =
          new JsonBodies(protocol)
              .print(MemberTrees.object().put("__type", code).put("message", message));
      return new Response(
          status, protocol.binary() ? "application/cbor" : "application/json", body, headers);
    }
    String xml =
        element(
            "Error",
            element("Code", XmlBodies.escape(code))
                + element("Message", XmlBodies.escape(message)));
    if (protocol == WireProtocol.EC2) {
      xml = element("Response", element("Errors", xml) + element("RequestID", id));
    } else if (!s3) {
      xml = element("ErrorResponse", xml + element("RequestId", id));
    }
    return new Response(status, "text/xml", Content.of(xml), headers);
  }

  /** Those that every answer has. */
  static SortedMap<String, String> headers(WireProtocol protocol, String requestId) {
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.put("x-amzn-RequestId", requestId);
    headers.put("x-amz-request-id", requestId);
    if (protocol == WireProtocol.RPC_V2_CBOR) {
      headers.put("smithy-protocol", "rpc-v2-cbor");
    }
    return headers;
  }
}
