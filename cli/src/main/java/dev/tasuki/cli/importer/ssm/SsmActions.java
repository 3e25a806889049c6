package dev.tasuki.cli.importer.ssm;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftParameters;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftStep.Condition;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.command.ImportedAwsCall;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts an SSM Automation step to runbook steps. */
record SsmActions(Draft draft, SsmValues values) {
  /** Automation's default timeout for a step. */
  private static final String WAIT_SECONDS = "3600";

  /** The last step of {@code aws:assertAwsResourceProperty} is the read; it keeps this. */
  static final String HOLDS = "holds";

  List<DraftStep> steps(SsmFields step) {
    String name = step.text("name");
    String action = step.text("action");
    SsmFields inputs = step.fields("inputs");
    List<DraftStep> steps =
        switch (action) {
          case "aws:executeAwsApi" -> List.of(call(name, inputs, step.list("outputs")));
          case "aws:waitForAwsResourceProperty" -> List.of(property(name, inputs, step, true));
          case "aws:assertAwsResourceProperty" -> List.of(property(name, inputs, step, false));
          case "aws:changeInstanceState" -> instanceState(name, inputs);
          case "aws:createTags" -> List.of(tags(name, inputs));
          case "aws:createImage" -> image(name, inputs);
          case "aws:createStack" -> stack(name, "CreateStack", "StackCreateComplete", inputs);
          case "aws:deleteStack" -> stack(name, "DeleteStack", "StackDeleteComplete", inputs);
          case "aws:runCommand" -> List.of(document(name, inputs, true));
          case "aws:executeAutomation" -> List.of(document(name, inputs, false));
          case "aws:executeScript" ->
              List.of(new SsmScripts(draft, values, step).executeScript(inputs));
          case "aws:invokeLambdaFunction" ->
              List.of(new SsmScripts(draft, values, step).invokeLambdaFunction(inputs));
          case "aws:sleep" -> List.of(sleep(inputs));
          default -> throw new NotUnderstoodException("draft.why.command", action);
        };
    inputs.requireAllTaken();
    return steps;
  }

  private ImportedAwsCall operation(SsmFields inputs) {
    String service = inputs.required("Service").toString().toLowerCase(Locale.ROOT);
    return ImportedAwsCall.of(draft, service, inputs.required("Api").toString());
  }

  /** Takes all inputs that are left. */
  private Map<?, ?> parameters(SsmFields inputs) {
    Map<?, ?> given = (Map<?, ?>) values.resolved(inputs.rest());
    inputs.rest().clear();
    return given;
  }

  private DraftStep call(String name, SsmFields inputs, List<Object> outputs) {
    ImportedAwsCall call = operation(inputs);
    DraftStep step = call.step(name, parameters(inputs), Map.of());
    Map<String, Object> keep = new LinkedHashMap<>();
    for (Object tree : outputs) {
      SsmFields output = new SsmFields(tree);
      try {
        ImportedAwsCall.Selected selected = call.select(path(output.text("Selector")));
        keep(step, keep, name, output.text("Name"), selected);
      } catch (NotUnderstoodException why) {
        step.decide(draft.text("draft.todo.output", output.text("Name"), draft.reason(why)));
      }
    }
    return keep.isEmpty() ? step : call.keeping(step, keep);
  }

  private void keep(
      DraftStep step,
      Map<String, Object> keep,
      String name,
      String output,
      ImportedAwsCall.Selected selected) {
    String field = DraftParameters.free(output, "value", keep.keySet());
    keep.put(field, new Condition(selected.expression()));
    values.define(
        name + "." + output,
        draft.parameters().typed("steps." + step.id() + "." + field, selected.type()));
  }

  private static String path(String selector) {
    return selector.startsWith("$") ? selector.substring(1) : "." + selector;
  }

  private DraftStep property(String name, SsmFields inputs, SsmFields step, boolean waits) {
    ImportedAwsCall call = operation(inputs);
    ImportedAwsCall.Selected selected =
        call.select(path(inputs.required("PropertySelector").toString()));
    String desired =
        SsmFields.asList(inputs.required("DesiredValues")).stream()
            .map(values::text)
            .map(one ->
                selected.type().equals("bool") && DraftText.isConstant(one)
                    ? one.toLowerCase(Locale.ROOT)
                    : one)
            .map(values::asText)
            .collect(Collectors.joining(", ", "[", "]"));
    String value = selected.expression();
    String holds =
        (selected.type().equals("string") ? value : "string(" + value + ")") + " in " + desired;
    // A list that is still too short means "not yet", and is no failure.
    for (int at = value.lastIndexOf('['); at > 0; at = value.lastIndexOf('[', at - 1)) {
      String position = value.substring(at + 1, value.indexOf(']', at));
      holds = "size(" + value.substring(0, at) + ") > " + position + " && " + holds;
    }
    DraftStep read = call.step(name, parameters(inputs), Map.of());
    if (!waits) {
      return call.keeping(read, map(HOLDS, new Condition(holds)));
    }
    return read.until(holds, step.find("timeoutSeconds").orElse(WAIT_SECONDS) + "s");
  }

  private List<DraftStep> instanceState(String name, SsmFields inputs) {
    String state = inputs.text("DesiredState");
    List<String> names =
        switch (state) {
          case "running" -> List.of("StartInstances", "InstanceRunning");
          case "stopped" -> List.of("StopInstances", "InstanceStopped");
          case "terminated" -> List.of("TerminateInstances", "InstanceTerminated");
          default -> throw new NotUnderstoodException("draft.why.value", state);
        };
    String onlyChecks = inputs.text("CheckStateOnly");
    if (!onlyChecks.matches("(?i)|true|false")) {
      throw new NotUnderstoodException("draft.why.value", onlyChecks);
    }
    Map<String, Object> instances =
        Map.of("InstanceIds", values.resolved(inputs.required("InstanceIds")));
    List<DraftStep> steps = new ArrayList<>();
    if (!onlyChecks.equalsIgnoreCase("true")) {
      Map<Object, Object> given = new LinkedHashMap<>(instances);
      given.putAll(parameters(inputs));
      steps.add(ec2(names.getFirst()).step(name, given, Map.of()));
    }
    steps.add(
        ec2("DescribeInstances").step(names.getLast(), instances, map("waiter", names.getLast())));
    return steps;
  }

  private ImportedAwsCall ec2(String operation) {
    return ImportedAwsCall.of(draft, "ec2", operation);
  }

  private DraftStep tags(String name, SsmFields inputs) {
    String type = inputs.text("ResourceType");
    if (!type.matches("|EC2")) {
      throw new NotUnderstoodException("draft.why.value", type);
    }
    Object given =
        values.resolved(
            map("Resources", inputs.required("ResourceIds"), "Tags", inputs.required("Tags")));
    return ec2("CreateTags").step(name, (Map<?, ?>) given, Map.of());
  }

  private List<DraftStep> image(String name, SsmFields inputs) {
    Map<Object, Object> given = new LinkedHashMap<>();
    given.put("Name", values.resolved(inputs.required("ImageName")));
    inputs
        .find("ImageDescription")
        .ifPresent(text -> given.put("Description", values.resolved(text)));
    given.putAll(parameters(inputs));
    DraftStep create = ec2("CreateImage").step(name, given, Map.of());
    String image = DraftText.of("steps." + create.id() + ".imageId");
    values.define(name + ".ImageId", image);
    return List.of(
        create,
        ec2("DescribeImages")
            .step("imageAvailable", map("ImageIds", image), map("waiter", "ImageAvailable")));
  }

  private List<DraftStep> stack(String name, String operation, String waiter, SsmFields inputs) {
    Object stack = values.resolved(inputs.required("StackName"));
    Map<Object, Object> given = new LinkedHashMap<>(map("StackName", stack));
    given.putAll(parameters(inputs));
    return List.of(
        ImportedAwsCall.of(draft, "cloudformation", operation).step(name, given, Map.of()),
        ImportedAwsCall.of(draft, "cloudformation", "DescribeStacks")
            .step(waiter, map("StackName", stack), map("waiter", waiter)));
  }

  private DraftStep document(String name, SsmFields inputs, boolean command) {
    Map<String, Object> with = map("document", values.text(inputs.required("DocumentName")));
    if (command) {
      with.put("instanceIds", texts(inputs.required("InstanceIds")));
      // It limits only the delivery of the command, which the action's own limit covers.
      inputs.find("TimeoutSeconds");
    }
    Object given = inputs.find(command ? "Parameters" : "RuntimeParameters").orElse(Map.of());
    if (!(given instanceof Map<?, ?> written)) {
      throw new NotUnderstoodException("draft.why.value", given.toString());
    }
    Map<String, Object> parameters = new LinkedHashMap<>();
    written.forEach((key, value) -> parameters.put(key.toString(), texts(value)));
    if (!parameters.isEmpty()) {
      with.put("parameters", parameters);
    }
    DraftStep step =
        DraftStep.action(
            draft.id(name), command ? "aws.ssm.run-command" : "aws.ssm.run-automation", with);
    return command ? step.decide(draft.text("draft.todo.document")) : step;
  }

  private Object texts(Object value) {
    List<String> texts = new ArrayList<>();
    for (Object one : SsmFields.asList(value)) {
      if (one instanceof Map || one instanceof List) {
        throw new NotUnderstoodException("draft.why.value", one.toString());
      }
      texts.add(values.text(one));
    }
    return texts.size() == 1 && draft.parameters().typeOf(texts.getFirst()).equals("list")
        ? texts.getFirst()
        : texts;
  }

  private DraftStep sleep(SsmFields inputs) {
    String written = inputs.required("Duration").toString();
    String filled = values.text(written);
    if (!DraftText.isConstant(filled)) {
      // PT1H30M becomes 1h30m. Any other form fails the step.
      String time =
          "duration((%s).replace('PT', '').lowerAscii())".formatted(values.asText(filled));
      return new DraftStep().set("wait", DraftText.of(time));
    }
    try {
      return new DraftStep().set("wait", Duration.parse(written).toSeconds() + "s");
    } catch (DateTimeParseException _) {
      throw new NotUnderstoodException("draft.why.value", written);
    }
  }
}
