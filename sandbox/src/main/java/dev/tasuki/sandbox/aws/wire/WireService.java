package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/** The model of one service. Thread-safe. */
final class WireService {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String name;
  private final Path folder;
  private final Supplier<JsonNode> metadata = Suppliers.memoize(this::readMetadata);
  private final Supplier<Map<String, WireOperation>> operations =
      Suppliers.memoize(this::readOperations);

  WireService(String name, Path folder) {
    this.name = name;
    this.folder = folder;
  }

  String name() {
    return name;
  }

  JsonNode metadata() {
    return metadata.get();
  }

  String metadata(String key) {
    return metadata().path(key).asText();
  }

  String signingName() {
    return metadata().path("signingName").asText(metadata("endpointPrefix"));
  }

  Map<String, WireOperation> operations() {
    return operations.get();
  }

  /** The one of its protocols that moto speaks. */
  WireProtocol protocol() {
    return switch (metadata("protocol")) {
      case "query" -> WireProtocol.QUERY;
      case "ec2" -> WireProtocol.EC2;
      case "rest-json" -> WireProtocol.REST_JSON;
      case "rest-xml" -> WireProtocol.REST_XML;
      default -> WireProtocol.JSON;
    };
  }

  /** Reads the beginning of the file only, since all services are asked for it. */
  private JsonNode readMetadata() {
    try (JsonParser parser = open()) {
      parser.nextToken();
      while (parser.nextValue() != null && !"metadata".equals(parser.currentName())) {
        parser.skipChildren();
      }
      return JSON.readTree(parser);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the model in " + folder, e);
    }
  }

  private Map<String, WireOperation> readOperations() {
    try (JsonParser parser = open()) {
      JsonNode model = asTheSdkHasIt(JSON.readTree(parser));
      dropDocumentation(model);
      Path file = folder.resolve("paginators-1.json");
      JsonNode pagers =
          Files.exists(file) ? JSON.readTree(file.toFile()) : MissingNode.getInstance();
      Map<String, WireOperation> all = new TreeMap<>();
      model
          .path("operations")
          .forEachEntry((key, value) ->
              all.put(
                  key,
                  new WireOperation(
                      this, value, model.path("shapes"), pagers.path("pagination").path(key))));
      return all;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the model in " + folder, e);
    }
  }

  /** botocore is newer than the SDK, and has moved a few routes. A file moves them back. */
  private JsonNode asTheSdkHasIt(JsonNode model) throws IOException {
    try (InputStream older = WireService.class.getResourceAsStream(name + ".json")) {
      return older == null ? model : MemberTrees.merge(model, JSON.readTree(older));
    }
  }

  private static void dropDocumentation(JsonNode node) {
    if (node instanceof ObjectNode object && node.path("documentation").isTextual()) {
      object.remove("documentation");
    }
    node.forEach(WireService::dropDocumentation);
  }

  private JsonParser open() throws IOException {
    Path packed = folder.resolve("service-2.json.gz");
    return Files.exists(packed)
        ? JSON.createParser(new GZIPInputStream(Files.newInputStream(packed)))
        : JSON.createParser(folder.resolve("service-2.json").toFile());
  }
}
