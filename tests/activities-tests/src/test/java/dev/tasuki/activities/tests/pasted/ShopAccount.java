package dev.tasuki.activities.tests.pasted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.sandbox.process.MotoServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An account in moto, with what {@code account.yaml} lists for the service of a line. Since moto
 * ignores many options, the requests that changed something count as a part of what it holds.
 */
final class ShopAccount implements ComparedSystem, AutoCloseable {
  static final String REGION = "eu-west-1";

  /** The ids in the lines, by the field in which moto assigns its own. */
  private static final Map<String, String> WRITTEN_IDS =
      Map.of(
          "/Instances/0/InstanceId", "i-0123456789abcdef0",
          "/GroupId", "sg-0123456789abcdef0",
          "/AccessKey/AccessKeyId", "AKIAIOSFODNN7EXAMPLE");

  final FakeAws aws;
  final Path cli;
  private final int port = Ports.free();
  private final ChildProcess moto;
  private final JsonNode services;
  private final Map<String, String> ids = new TreeMap<>();
  private JsonNode service;

  ShopAccount(Path cli, Path folder) throws IOException {
    this.cli = cli;
    services = new YAMLMapper().readTree(PastedLinesIT.resource("account.yaml"));
    service = services.path("");
    moto = MotoServer.start(FakeAwsSetup.tools().python(), port, folder.resolve("moto.log"));
    aws = FakeAws.start(0, FakeAwsSetup.models(), URI.create("http://127.0.0.1:" + port), REGION);
  }

  @Override
  public String prepare(String line) {
    MotoServer.reset(port);
    aws.reset();
    ids.clear();
    service =
        services.get(Stream.of(line.split(" ")).filter(services::has).findFirst().orElseThrow());
    for (JsonNode answer : calls("make")) {
      WRITTEN_IDS.forEach((field, written) -> {
        if (answer.at(field).isTextual()) {
          ids.put(written, answer.at(field).asText());
        }
      });
    }
    String assigned = line;
    for (Map.Entry<String, String> id : ids.entrySet()) {
      assigned = assigned.replace(id.getKey(), id.getValue());
    }
    return assigned;
  }

  private List<JsonNode> calls(String which) {
    return service
        .path(which)
        .valueStream()
        .flatMap(JsonNode::propertyStream)
        .map(call -> aws.call(call.getKey(), call.getValue().toString()))
        .toList();
  }

  @Override
  public List<String> holds() {
    List<String> all = new ArrayList<>();
    for (AwsRequest request : aws.requests()) {
      if (request.changing()) {
        all.add(request.region() + " " + request.operation() + " " + sorted(request.parameters()));
      }
    }
    calls("read").forEach(answer -> all.add(answer.toString()));
    return all.stream().map(this::anonymous).toList();
  }

  private static String sorted(JsonNode parameters) {
    Map<String, String> fields = new TreeMap<>();
    parameters.properties().forEach(one -> fields.put(one.getKey(), sorted(one.getValue())));
    // Each client chooses how it protects the request on its way.
    fields.remove("ChecksumAlgorithm");
    return parameters.isObject() ? fields.toString() : parameters.toString();
  }

  /** Without times, and without the ids and addresses that moto draws at random. */
  private String anonymous(String held) {
    String text = held;
    for (Map.Entry<String, String> id : ids.entrySet()) {
      text = text.replace(id.getValue(), "the " + id.getKey().substring(0, 2));
    }
    return text.replaceAll("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.+]+Z?", "TIME")
        .replaceAll("(?<=(?:Time|Timestamp|Date|At)\":)\"?[\\d.E]+\"?", "TIME")
        .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "UUID")
        .replaceAll("(?<=\\b[a-z]{1,12}-)\\p{XDigit}{8,17}\\b|(?<=ecs-svc/)\\d+", "ID")
        .replaceAll(
            "(?<=\"(?:\\w{1,9}(?:Ip|IpAddress|DnsName)|MacAddress|DbiResourceId)\":)\"[^\"]*\"",
            "RANDOM");
  }

  @Override
  public void close() {
    aws.close();
    moto.close();
  }
}
