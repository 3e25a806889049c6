package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Finds out which operation a request over HTTP means, and with which parameters. */
public final class IncomingRequest {
  private static final Pattern RPC = Pattern.compile("/service/([^/]+)/operation/([^/]+)");
  private static final Pattern SCOPE =
      Pattern.compile("Credential=([^/]*)/[^/]*/([^/]*)/([^/]*)/aws4_request");
  private static final Pattern CLIENT = Pattern.compile(" api/([^#/ ]+)");

  private final WireModels models;
  private final Request request;
  private final NavigableMap<String, List<String>> query;
  private final String accessKey;
  private final String region;
  private final String signingName;
  private final String client;

  public IncomingRequest(WireModels models, Request request) {
    this.models = models;
    this.request = request;
    this.query = FormBodies.parse(request.query());
    Matcher scope =
        SCOPE.matcher(
            request.header("authorization")
                + " Credential="
                + FormBodies.first(query, "X-Amz-Credential"));
    boolean signed = scope.find();
    this.accessKey = signed ? scope.group(1) : "";
    this.region = signed ? scope.group(2) : "";
    this.signingName = signed ? scope.group(3) : "";
    Matcher agent = CLIENT.matcher(request.header("user-agent"));
    this.client = agent.find() ? agent.group(1) : "";
  }

  /** The id of the key that signed it; empty text if none did. */
  public String accessKey() {
    return accessKey;
  }

  /** Decodes the call; empty if no model has the operation. */
  public Optional<WireCall> call(String account) {
    WireProtocol protocol = protocol();
    Content body = body();
    return switch (protocol) {
      case QUERY, EC2 -> {
        NavigableMap<String, List<String>> form =
            FormBodies.parse(request.query() + "&" + body.text());
        yield named(
                "apiVersion", FormBodies.first(form, "Version"), FormBodies.first(form, "Action"))
            .map(found ->
                new WireCall(
                    found,
                    protocol,
                    new FormBodies(protocol).read(found.input(), "", form),
                    account,
                    region));
      }
      case JSON, CBOR, RPC_V2_CBOR -> {
        Matcher path = RPC.matcher(request.path());
        String target =
            path.matches() ? path.group(1) + "." + path.group(2) : request.header("x-amz-target");
        int dot = target.lastIndexOf('.');
        JsonBodies json = new JsonBodies(protocol);
        yield named(
                "targetPrefix", target.substring(0, Math.max(0, dot)), target.substring(dot + 1))
            .map(found ->
                new WireCall(
                    found, protocol, json.read(found.input(), json.parse(body)), account, region));
      }
      case REST_JSON, REST_XML ->
          routed()
              .map(found -> {
                ObjectNode parameters =
                    new RestMessages(protocol).read(found.input(), request.headers(), body);
                return new WireCall(
                    found,
                    protocol,
                    parameters.setAll(found.route().read(request)),
                    account,
                    region);
              });
    };
  }

  /** An error that the client can read, also where the operation is not known. */
  public Response refuse(String code, String message) {
    return WireErrors.write(protocol(), signingName.equals("s3"), 400, code, message);
  }

  private WireProtocol protocol() {
    String type = request.header("content-type");
    if (request.header("smithy-protocol").equals("rpc-v2-cbor")) {
      return WireProtocol.RPC_V2_CBOR;
    }
    if (!request.header("x-amz-target").isEmpty() && request.path().equals("/")) {
      return type.contains("cbor") ? WireProtocol.CBOR : WireProtocol.JSON;
    }
    if (request.path().equals("/")
        && (type.startsWith("application/x-www-form-urlencoded") || query.containsKey("Action"))) {
      return signingName.equals("ec2") ? WireProtocol.EC2 : WireProtocol.QUERY;
    }
    return restServices().stream()
        .map(WireService::protocol)
        .findFirst()
        .orElse(WireProtocol.REST_JSON);
  }

  /** RDS, DocumentDB and Neptune are one on the wire; only the client's name tells them apart. */
  private Optional<WireOperation> named(String key, String value, String name) {
    return models
        .services()
        .filter(
            service -> signs(service) || (!value.isEmpty() && service.metadata(key).equals(value)))
        .sorted(
            Comparator.comparing(this::isClient)
                .thenComparing(this::signs)
                .thenComparing(service -> service.metadata(key).equals(value))
                .thenComparing(service -> service.name().equals(signingName))
                .reversed())
        .flatMap(service -> Stream.ofNullable(service.operations().get(name)))
        .findFirst();
  }

  private Optional<WireOperation> routed() {
    return restServices().stream()
        .flatMap(service -> service.operations().values().stream())
        .filter(operation -> operation.route().matches(request, query))
        .max(
            Comparator.comparing(
                operation -> operation.route().fit(request, query), Arrays::compare));
  }

  private List<WireService> restServices() {
    List<WireService> rest =
        models.services().filter(service -> service.protocol().rest()).toList();
    List<WireService> named = rest.stream().filter(this::isClient).toList();
    return named.isEmpty() ? rest.stream().filter(this::signs).toList() : named;
  }

  private boolean signs(WireService service) {
    return service.signingName().equals(signingName);
  }

  private boolean isClient(WireService service) {
    return service.metadata("serviceId").replace(' ', '_').equalsIgnoreCase(client);
  }

  private Content body() {
    if (!request.header("x-amz-decoded-content-length").isEmpty()) {
      return withoutChunks(request.body().bytes());
    }
    if (!request.header("content-encoding").equals("gzip") || signingName.equals("s3")) {
      return request.body();
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(request.body().bytes()))) {
      return Content.of(in.readAllBytes());
    } catch (IOException e) {
      throw new IllegalArgumentException("the body is not gzip", e);
    }
  }

  /** Uploads to S3 come in pieces, each behind a line with its length and signature. */
  private static Content withoutChunks(byte[] bytes) {
    Matcher head =
        Pattern.compile("([0-9a-fA-F]{1,7})[^\r]*\r\n")
            .matcher(new String(bytes, StandardCharsets.ISO_8859_1));
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    while (head.lookingAt()) {
      int length = Integer.parseInt(head.group(1), 16);
      if (length == 0) {
        return Content.of(whole.toByteArray());
      }
      if (head.end() + length + 2 > bytes.length) {
        break;
      }
      whole.write(bytes, head.end(), length);
      head.region(head.end() + length + 2, bytes.length);
    }
    throw new IllegalArgumentException("the body ends before its last chunk");
  }
}
