package dev.tasuki.catalogue.aws.operation;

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
    ModelEntry one = read("service");
    return new AwsService.Metadata(
        one.text("title"),
        one.text("uid"),
        one.text("sdkPackage"),
        one.text("sdkClient"),
        one.text("command"),
        one.text("iamPrefix"));
  }

  List<String> operationNames() {
    return operationNames;
  }

  boolean hasOperation(String name) {
    return entries.containsKey(OPERATION + name);
  }

  AwsOperation operation(String name) {
    ModelEntry one = read(OPERATION + name);
    return new AwsOperation(
        one.text("name"),
        one.text("sdkMethod"),
        one.text("sdkRequest"),
        one.text("command"),
        one.text("input"),
        one.text("output"),
        one.findText("token"),
        one.is("streams"),
        one.find("paging", ModelEntry.class).map(ModelFile::paging),
        one.each("waiters", ModelFile::waiter),
        one.texts("errors"),
        one.findText("access"),
        one.texts("iam").stream().map(action -> iamAction(read("action " + action))).toList());
  }

  private static AwsOperation.Paging paging(ModelEntry one) {
    return new AwsOperation.Paging(
        one.texts("inputTokens"),
        one.texts("outputTokens"),
        one.findText("limit"),
        one.findText("more"),
        one.texts("results"));
  }

  private static AwsOperation.Waiter waiter(ModelEntry one) {
    return new AwsOperation.Waiter(
        one.text("name"),
        one.get("delaySeconds", Integer.class),
        one.get("attempts", Integer.class),
        one.each("acceptors", ModelFile::acceptor));
  }

  private static AwsOperation.Acceptor acceptor(ModelEntry one) {
    return new AwsOperation.Acceptor(
        one.text("state"),
        one.text("matcher"),
        one.findText("argument"),
        one.get("expected", Object.class));
  }

  AwsShape shape(String name) {
    ModelEntry one = read("shape " + name);
    return new AwsShape(
        AwsShape.Type.valueOf(one.text("type")),
        one.each("members", ModelFile::member),
        one.texts("words"),
        one.findText("min"),
        one.findText("max"),
        one.is("union"));
  }

  private static AwsShape.Member member(ModelEntry one) {
    return new AwsShape.Member(
        one.text("name"),
        one.text("apiName"),
        one.findText("renamed"),
        one.text("shape"),
        one.is("required"),
        one.is("secret"));
  }

  Optional<AwsOperation.IamAction> action(String name) {
    return Optional.of("action " + name)
        .filter(entries::containsKey)
        .map(key -> iamAction(read(key)));
  }

  private static AwsOperation.IamAction iamAction(ModelEntry one) {
    return new AwsOperation.IamAction(
        one.text("action"),
        one.findText("access"),
        one.each("resources", ModelFile::resource),
        one.texts("dependent"));
  }

  private static AwsOperation.ResourceType resource(ModelEntry one) {
    return new AwsOperation.ResourceType(one.text("name"), one.text("arn"), one.is("required"));
  }

  private ModelEntry read(String key) {
    String json = entries.get(key);
    if (json == null) {
      throw new IllegalArgumentException(file + " has no " + key);
    }
    return ModelEntry.parse(json);
  }
}
