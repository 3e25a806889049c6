package dev.tasuki.configuration.workflow;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.temporal.TemporalReader;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code workflows}. Names and undos are checked later, together with those of plug-ins. */
public final class WorkflowsReader {
  private static final Duration REQUEST = Duration.ofSeconds(10);
  private static final Duration START = Duration.ofMinutes(2);
  private static final Duration CHANGE_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration LONGEST_TIMEOUT = Duration.ofDays(30);
  private static final Binder.ValueForm<String> NAME =
      ValueForms.matching(
          "(?!.*[$][{])(?! )[^\\p{C}]{1,255}(?<! )",
          Text.of("workflows.noun.name"),
          Text.of("workflows.name.hint"));

  private final TemporalSettings own;
  private final String ownWebUi;

  public WorkflowsReader(TemporalSettings own, String ownWebUi) {
    this.own = own;
    this.ownWebUi = ownWebUi;
  }

  public SortedMap<String, DeclaredWorkflow> workflows(Binder in) {
    return in.entries(
        "workflows",
        entry ->
            in.bind(
                entry.value(),
                Text.of("subject.quoted", entry.name()),
                one -> workflow(entry.name(), one)));
  }

  private DeclaredWorkflow workflow(String name, Binder in) {
    TemporalSettings temporal = temporal(in);
    List<ContractSchema.Input> inputs = WorkflowFields.read(in, "inputs");
    List<ContractSchema.Input> outputs = outputs(in);
    WorkflowRoute route =
        new WorkflowRoute(
            temporal.address(),
            temporal.namespace(),
            in.required("task-queue", NAME).orElse(""),
            in.required("type", NAME).orElse(""),
            arguments(in));
    Risk risk = risk(in);
    boolean wholeResult = in.has(DeclaredWorkflow.RESULT);
    DeclaredAction action =
        new DeclaredAction(
            name,
            in.yaml().text("summary").orElse("Runs the Temporal workflow " + route.type() + "."),
            TargetKind.NONE,
            risk,
            Repeat.ATTACH,
            Timing.ofChange(REQUEST, Duration.ZERO).lasting(START, timeout(in, risk)),
            undo(in, risk),
            List.of(),
            List.copyOf(route.approvalFacts().keySet()),
            List.of(
                "Start the Temporal workflow %s on the task queue %s of the namespace %s."
                    .formatted(route.type(), route.taskQueue(), route.namespace())),
            inputs,
            outputs,
            new ActionOrigin.OwnWorkflow(
                Json.digest(List.of(route, inputs, outputs, wholeResult))));
    return new DeclaredWorkflow(
        action,
        route,
        temporal.access(),
        wholeResult,
        in.value("temporal-ui", ValueForms::baseUrl)
            .or(() ->
                Optional.of(ownWebUi)
                    .filter(link -> isOwnServer(temporal) && own.mayHaveWebUiAt(link))),
        targets(in));
  }

  private TemporalSettings temporal(Binder in) {
    String namespace = in.required("namespace", NAME).orElse("");
    TemporalSettings temporal =
        in.optional("temporal", section -> TemporalReader.another(section, namespace))
            .orElseGet(() -> new TemporalSettings(own.address(), namespace, own.access()));
    if (isOwnServer(temporal) && namespace.equalsIgnoreCase(own.namespace())) {
      in.refuse(
          "namespace",
          Text.of("workflows.own-namespace", namespace),
          Text.of("workflows.own-namespace.hint"));
    }
    return temporal;
  }

  /** The worker recognises the server under any other name too, by the id of the namespace. */
  private boolean isOwnServer(TemporalSettings temporal) {
    return temporal.address().equalsIgnoreCase(own.address());
  }

  private static List<String> arguments(Binder in) {
    List<String> arguments = in.texts("arguments");
    List<String> inputs =
        in.yaml().entries("inputs").stream().map(YamlNode.Entry::name).sorted().toList();
    if (in.has("arguments") && !arguments.stream().sorted().toList().equals(inputs)) {
      in.refuse(
          "arguments",
          Text.of("workflows.arguments", inputs.toString()),
          Text.of("workflows.arguments.hint"));
    }
    return arguments;
  }

  private static List<ContractSchema.Input> outputs(Binder in) {
    List<ContractSchema.Input> fields = WorkflowFields.read(in, "outputs");
    if (in.has("outputs") && in.has(DeclaredWorkflow.RESULT)) {
      in.refuse(
          DeclaredWorkflow.RESULT,
          Text.of("workflows.two-results"),
          Text.of("workflows.two-results.hint"));
    }
    return in.value(DeclaredWorkflow.RESULT, WorkflowFields::type)
        .map(type -> List.of(DeclaredAction.field(DeclaredWorkflow.RESULT, type)))
        .orElse(fields);
  }

  private static Risk risk(Binder in) {
    SortedMap<String, Risk> risks = new TreeMap<>();
    Stream.of(Risk.values())
        .filter(risk -> risk != Risk.TEMPORARY)
        .forEach(risk -> risks.put(risk.word(), risk));
    in.yaml().require("risk");
    return in.yaml().word("risk", risks).orElse(Risk.DISRUPTIVE);
  }

  private static Duration timeout(Binder in, Risk risk) {
    Duration timeout =
        in.yaml().duration("timeout").orElse(risk.changes() ? CHANGE_TIMEOUT : READ_TIMEOUT);
    if (timeout.toSeconds() < 1 || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
      in.refuse("timeout", Text.of("workflows.timeout"), Text.of("write.example", "30m"));
    }
    return timeout;
  }

  private static Inverse undo(Binder in, Risk risk) {
    Optional<String> undo = in.yaml().text("undo");
    if (undo.isPresent() && (risk == Risk.READ || risk == Risk.IRREVERSIBLE)) {
      in.refuse(
          "undo", Text.of("workflows.no-undo", risk.word()), Text.of("workflows.no-undo.hint"));
    }
    if (!risk.changes()) {
      return new Inverse.NotNeeded("It changes nothing.");
    }
    return undo.<Inverse>map(Inverse.ByAction::of).orElseGet(Inverse.Unknown::new);
  }

  private static List<String> targets(Binder in) {
    if (in.yaml().isBlank("targets") || (in.has("targets") && in.texts("targets").isEmpty())) {
      in.refuse(
          "targets", Text.of("value.empty", "targets"), Text.of("write.at-least-one", "[prod-a]"));
    }
    return in.values("targets", ValueForms.declared(CrossReferences.Kind.TARGET));
  }
}
