package dev.tasuki.sandbox.aws.wire;

import static dev.tasuki.sandbox.aws.wire.XmlBodies.element;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.values.message.ShortText;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import org.w3c.dom.Element;

/** One call of an operation, and how its request and its answers are written. */
public record WireCall(
    WireOperation operation,
    WireProtocol protocol,
    JsonNode parameters,
    String account,
    String region) {
  /** The code of the error for what neither a scenario nor moto answers. */
  public static final String NOT_IMPLEMENTED = "NotImplementedInFake";

  /** A call in the protocol that moto speaks. */
  public static WireCall of(
      WireOperation operation, JsonNode parameters, String account, String region) {
    return new WireCall(
        operation,
        operation.service().protocol(),
        operation.input().conform(parameters),
        account,
        region);
  }

  public WireCall with(JsonNode other) {
    return new WireCall(operation, protocol, other, account, region);
  }

  /** Whether it only asks EC2 if it would be allowed. */
  public boolean dryRun() {
    return protocol == WireProtocol.EC2 && parameters.path("DryRun").asBoolean();
  }

  public boolean changing() {
    return !operation.reads() && !dryRun();
  }

  /** The request that a client would send, with a credential scope but no signature. */
  public Request request() {
    WireService service = operation.service();
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.put("content-type", protocol.contentType(service));
    headers.put(
        "authorization",
        "AWS4-HMAC-SHA256 Credential=%s/20200101/%s/%s/aws4_request, SignedHeaders=host, Signature=none"
            .formatted(account, region, service.signingName()));
    if (protocol.rest()) {
      RestRoute route = operation.route();
      Content body = new RestMessages(protocol).write(operation.input(), parameters, headers);
      return new Request(
          route.method(), route.path(parameters), route.query(parameters), headers, body);
    }
    if (protocol.xml()) {
      StringJoiner form =
          new StringJoiner("&")
              .add("Action=" + operation.name())
              .add("Version=" + service.metadata("apiVersion"));
      new FormBodies(protocol).write(operation.input(), "", parameters, form);
      headers.put("content-type", "application/x-www-form-urlencoded");
      return new Request("POST", "/", "", headers, Content.of(form.toString()));
    }
    headers.put("x-amz-target", service.metadata("targetPrefix") + "." + operation.name());
    JsonBodies json = new JsonBodies(protocol);
    return new Request(
        "POST", "/", "", headers, json.print(json.write(operation.input(), parameters)));
  }

  /** The answer with these members, as far as the model has them. */
  public Response answer(JsonNode members) {
    WireShape shape = operation.output();
    if (shape.members().values().stream().anyMatch(member -> member.is("eventstream"))) {
      throw new IllegalArgumentException("its answer is an event stream");
    }
    JsonNode value = shape.conform(members);
    String id = UUID.randomUUID().toString();
    SortedMap<String, String> headers = WireErrors.headers(protocol, id);
    JsonBodies json = new JsonBodies(protocol);
    String root = operation.name() + "Response";
    Content body =
        switch (protocol) {
          case QUERY ->
              Content.of(
                  element(
                      root,
                      element(wrapper(), XmlBodies.members(shape, value))
                          + element("ResponseMetadata", element("RequestId", id))));
          case EC2 ->
              Content.of(
                  element(
                      root,
                      (shape.member("RequestId").isPresent() ? "" : element("requestId", id))
                          + XmlBodies.members(shape, value)));
          case JSON, CBOR, RPC_V2_CBOR -> json.print(json.write(shape, value));
          case REST_JSON, REST_XML -> new RestMessages(protocol).write(shape, value, headers);
        };
    int status = operation.model().at("/http/responseCode").asInt(200);
    // Some models give members to an answer whose status allows no body.
    return new Response(
        status == 204 && !body.isEmpty() ? 200 : status,
        protocol.contentType(operation.service()),
        body,
        headers);
  }

  /**
   * The members of an answer.
   *
   * @throws IllegalArgumentException if it is an error
   */
  public JsonNode members(Response answer) {
    if (!answer.ok()) {
      throw new IllegalArgumentException(
          "%s: %d %s"
              .formatted(
                  operation.fullName(), answer.status(), ShortText.of(answer.body().text(), 600)));
    }
    WireShape shape = operation.output();
    if (shape.members().isEmpty()) {
      return MemberTrees.object();
    }
    JsonBodies json = new JsonBodies(protocol);
    return switch (protocol) {
      case QUERY, EC2 -> {
        Element root = XmlBodies.parse(answer.body());
        yield XmlBodies.read(
            shape, XmlBodies.children(root, wrapper()).stream().findFirst().orElse(root));
      }
      case JSON, CBOR, RPC_V2_CBOR -> json.read(shape, json.parse(answer.body()));
      case REST_JSON, REST_XML ->
          new RestMessages(protocol).read(shape, answer.headers(), answer.body());
    };
  }

  /** The status that the model gives this error, or 400. */
  public int statusOf(String code) {
    return operation
        .error(code)
        .map(error -> error.trait("error").path("httpStatusCode").asInt(400))
        .orElse(400);
  }

  public Response error(int status, String code, String message) {
    String written =
        operation
            .error(code)
            .map(error ->
                protocol.xml() ? error.trait("error").path("code").asText(code) : error.name())
            .orElse(code);
    return WireErrors.write(
        protocol, operation.serviceName().equals("s3"), status, written, message);
  }

  /** A refusal that no client repeats. */
  public Response notPlayed(String why) {
    return error(
        400,
        NOT_IMPLEMENTED,
        "the fake AWS does not implement " + operation.fullName() + ": " + ShortText.of(why, 300));
  }

  private String wrapper() {
    return operation.output().trait("resultWrapper").asText(operation.name() + "Result");
  }
}
