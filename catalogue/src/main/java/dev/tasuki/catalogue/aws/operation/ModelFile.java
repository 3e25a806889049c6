package dev.tasuki.catalogue.aws.operation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code models/SERVICE.gz}, which {@code tools/aws-models} writes. Each line is a key, a tab and
 * JSON, so that of EC2's thousands of entries only those that are asked for are parsed.
 */
final class ModelFile {
  private static final String OPERATION = "operation ";

  private final String file;
  private final Map<String, String> entries = new HashMap<>();
  private final List<String> operationNames;

  ModelFile(String service) {
    file = "models/" + service + ".gz";
    String text =
        OperationFiles.text(file)
            .orElseThrow(() -> new IllegalStateException("the catalogue has no file " + file));
    List<String> names = new ArrayList<>();
    for (String line : text.strip().split("\n", -1)) {
      String key = line.substring(0, line.indexOf('\t'));
      entries.put(key, line.substring(key.length() + 1));
      if (key.startsWith(OPERATION)) {
        names.add(key.substring(OPERATION.length()));
      }
    }
    operationNames = List.copyOf(names);
  }

  AwsService.Metadata metadata() {
    return read("service", AwsService.Metadata.class);
  }

  List<String> operationNames() {
    return operationNames;
  }

  boolean hasOperation(String name) {
    return entries.containsKey(OPERATION + name);
  }

  /** In the file it only names its actions. */
  AwsOperation operation(String name) {
    ObjectNode operation = read(OPERATION + name, ObjectNode.class);
    ArrayNode actions = operation.arrayNode();
    operation
        .path("iam")
        .forEach(one -> actions.add(read("action " + one.asText(), ObjectNode.class)));
    operation.set("iam", actions);
    return Json.read(operation.toString(), AwsOperation.class);
  }

  AwsShape shape(String name) {
    return read("shape " + name, AwsShape.class);
  }

  Optional<AwsOperation.IamAction> action(String name) {
    return Optional.of("action " + name)
        .filter(entries::containsKey)
        .map(key -> read(key, AwsOperation.IamAction.class));
  }

  private <T> T read(String key, Class<T> type) {
    String json = entries.get(key);
    if (json == null) {
      throw new IllegalArgumentException(file + " has no " + key);
    }
    return Json.read(json, type);
  }
}
