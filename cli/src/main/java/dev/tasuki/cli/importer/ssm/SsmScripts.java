package dev.tasuki.cli.importer.ssm;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftParameters;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the Automation steps that run code to Python scripts. */
final class SsmScripts {
  private final Draft draft;
  private final SsmValues values;
  private final SsmFields step;
  private final DraftScript script;
  private final PythonValues python;

  SsmScripts(Draft draft, SsmValues values, SsmFields step) {
    this.draft = draft;
    this.values = values;
    this.step = step;
    script = new DraftScript(draft, step.text("name"));
    python = new PythonValues(draft, script);
  }

  DraftStep executeScript(SsmFields inputs) {
    String runtime = inputs.text("Runtime");
    if (!runtime.startsWith("python3")) {
      throw new NotUnderstoodException("draft.why.language", runtime);
    }
    Optional<Object> attachment = inputs.find("Attachment");
    if (attachment.isPresent()) {
      throw new NotUnderstoodException("draft.why.file", attachment.get().toString());
    }
    String source = values.filled(inputs.required("Script").toString());
    String handler = inputs.required("Handler").toString();
    // Automation imports the code as a module, and so never runs such a block.
    if (source.contains("__main__") || !handler.matches("\\w+")) {
      throw new NotUnderstoodException(
          "draft.why.value", handler.matches("\\w+") ? "__main__" : handler);
    }
    Object payload = values.resolved(inputs.find("InputPayload").orElse(Map.of()));
    String events =
        payload instanceof String ? "json.loads(" + python.of(payload) + ")" : python.of(payload);
    Map<String, Object> context = DraftStep.map();
    for (String name : List.of("global:REGION", "global:ACCOUNT_ID", "automation:EXECUTION_ID")) {
      if (source.contains(name)) {
        context.put(name, values.text("{{" + name + "}}"));
      }
    }
    String call = calling(handler, events, python.of(context));
    return program(
        source.strip() + "\n\n\nimport json\nimport os\n\n" + call, step.list("outputs"));
  }

  DraftStep invokeLambdaFunction(SsmFields inputs) {
    Map<String, Object> request =
        DraftStep.map("FunctionName", values.text(inputs.required("FunctionName")));
    for (String name :
        List.of("Qualifier", "InvocationType", "LogType", "ClientContext", "Payload")) {
      inputs.find(name).ifPresent(value -> request.put(name, values.resolved(value)));
    }
    inputs.find("InputPayload").ifPresent(value -> request.put("Payload", values.resolved(value)));
    if (request.get("Payload") instanceof Map<?, ?> fields) {
      request.put("Payload", new PythonValues.Code("json.dumps(" + python.of(fields) + ")"));
    }
    List<Object> outputs = new ArrayList<>(step.list("outputs"));
    if (outputs.isEmpty()) {
      outputs.add(Map.of("Name", "Payload", "Selector", "$.Payload", "Type", "String"));
    }
    return program("import json\nimport os\n\n" + invoking(python.of(request)), outputs);
  }

  /** A repeated request would run the function twice, so the client never repeats one. */
  private static String invoking(String request) {
    return """
    import boto3
    from botocore.config import Config

    client = boto3.client("lambda", config=Config(read_timeout=900, retries={"total_max_attempts": 1}))
    result = client.invoke(**%s)
    result["Payload"] = result["Payload"].read().decode()
    print(result["Payload"])
    if "FunctionError" in result:
        raise SystemExit(result["FunctionError"])
    """
        .formatted(request);
  }

  private static String calling(String handler, String events, String context) {
    return """
    result = {"Payload": %s(%s, %s)}
    print(json.dumps(result, default=str))
    """
        .formatted(handler, events, context);
  }

  private DraftStep program(String code, List<Object> outputs) {
    StringBuilder text = new StringBuilder(code);
    List<String> decisions = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (Object tree : outputs) {
      SsmFields output = new SsmFields(tree);
      String selector = output.text("Selector");
      if (selector.matches("\\$(?:\\.[\\w-]+|\\[\\d+])+")) {
        text.append(
            taken.isEmpty() ? "with open(os.environ[\"TASUKI_OUTPUT\"], \"a\") as outputs:\n" : "");
        text.append(write(output, selector, taken));
      } else {
        String why = draft.text("draft.why.value", selector);
        decisions.add(draft.text("draft.todo.output", output.text("Name"), why));
      }
    }
    if (code.contains("boto3")) {
      script.env("AWS_DEFAULT_REGION", DraftText.of("target.region"));
    }
    DraftStep made = script.program("python3", text.toString());
    decisions.forEach(made::decide);
    step.find("timeoutSeconds")
        .filter(value -> value.toString().matches("\\d+"))
        .ifPresent(value -> made.set("timeout", value + "s"));
    return code.contains("boto3") ? made.comment(draft.text("draft.note.boto3")) : made;
  }

  /** Declares an output, and returns the line that writes it. */
  private String write(SsmFields output, String selector, Set<String> taken) {
    String name = DraftParameters.free(output.text("Name"), "value", taken);
    taken.add(name);
    String type =
        switch (output.text("Type")) {
          case "String", "" -> "string";
          case "Integer" -> "int";
          case "Boolean" -> "bool";
          case "StringList" -> "lines";
          default -> "json";
        };
    values.define(step.text("name") + "." + output.text("Name"), script.output(name, type));
    // The payload of a function is JSON in a text.
    boolean inText = step.text("action").endsWith("Function") && selector.startsWith("$.Payload.");
    String path = selector.substring(1).replaceAll("\\.([\\w-]+)", "[\"$1\"]");
    String value = inText ? path.replaceFirst("^[^]]*]", "json.loads(result$0)") : "result" + path;
    String printed =
        switch (type) {
          case "lines" -> "*" + value;
          case "json" -> "json.dumps(" + value + ", default=str)";
          default -> value;
        };
    return "    print(\"%s<<TASUKI_END\", %s, \"TASUKI_END\", sep=\"\\n\", file=outputs)\n"
        .formatted(name, printed);
  }
}
