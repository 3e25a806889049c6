package dev.tasuki.cli.author;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.TextTable;
import dev.tasuki.cli.admin.NeededRights;
import dev.tasuki.runbook.input.UnknownActions;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows the contracts of actions, as text or as JSON. */
final class ActionText {
  private static final int LONGEST = 2000;

  private final LibraryCommand command;

  private record Summary(String name, String summary, Risk risk, String origin) {}

  private record Details(
      String name,
      String summary,
      Risk risk,
      String origin,
      String target,
      Repeat repeat,
      Optional<String> undo,
      List<String> permissions,
      List<Field> inputs,
      List<Field> outputs) {}

  /** An input or output; the name of a nested one is its path. */
  private record Field(
      String name,
      String type,
      Optional<Boolean> required,
      @JsonProperty("default") Optional<String> preset,
      List<String> values,
      String description) {}

  ActionText(LibraryCommand command) {
    this.command = command;
  }

  String listed(List<ActionContract<?, ?>> contracts) {
    List<Summary> all =
        contracts.stream()
            .map(one -> new Summary(one.name(), one.summary(), one.risk(), origin(one).english()))
            .toList();
    if (command.output == Output.json) {
      return Json.write(all) + "\n";
    }
    if (all.isEmpty()) {
      return command.text("cli.actions.none") + "\n";
    }
    TextTable table = command.table("cli.actions.list");
    contracts.forEach(one -> table.row(one.name(), one.risk().word(), shown(one, one.summary())));
    return table.text();
  }

  /** Ends the command with what the checker would say, if there is no such action. */
  String described(String name) {
    Catalogue catalogue = command.catalogue();
    ActionContract<?, ?> contract =
        catalogue
            .find(name)
            .orElseThrow(() ->
                new CliException(
                    ExitCode.WRONG_USAGE,
                    UnknownActions.explained(name, catalogue).in(command.language())));
    Details details = details(contract);
    if (command.output == Output.json) {
      return Json.write(details) + "\n";
    }
    List<String> lines = new ArrayList<>();
    lines.add(name + ": " + shown(contract, contract.summary()));
    lines.add(
        command.text(
            "cli.actions.origin", shown(contract, origin(contract).in(command.language()))));
    lines.add(command.text("cli.describe.target", details.target()));
    lines.add(command.text("cli.actions.risk", contract.risk().word()));
    if (contract.risk().changes()) {
      lines.add(
          command.text("cli.actions.repeat", contract.repeat().name().toLowerCase(Locale.ROOT)));
      lines.add(command.text("cli.operations.undo", undo(contract)));
    }
    details
        .permissions()
        .forEach(permission ->
            lines.add(command.text("cli.actions.needs", shown(contract, permission))));
    if (!contract.variants().deciding().isEmpty()) {
      lines.add(
          command.text("cli.actions.variants", String.join(", ", contract.variants().deciding())));
    }
    return String.join("\n", lines)
        + "\n"
        + table(contract, "cli.actions.inputs", details.inputs())
        + table(contract, "cli.actions.outputs", details.outputs());
  }

  private static Details details(ActionContract<?, ?> contract) {
    ContractSchema schema = ContractSchema.of(contract);
    return new Details(
        contract.name(),
        contract.summary(),
        contract.risk(),
        origin(contract).english(),
        contract.place().word(),
        contract.repeat(),
        contract.inverse() instanceof Inverse.ByAction by
            ? Optional.of(by.action())
            : Optional.empty(),
        contract.permissions().stream().map(NeededRights::written).toList(),
        inputs("", schema.inputs()),
        outputs("", schema.outputs()));
  }

  private static Text origin(ActionContract<?, ?> contract) {
    return DeclaredAction.of(contract)
        .map(action ->
            switch (action.origin()) {
              case ActionOrigin.PluginJar jar ->
                  Text.of("cli.actions.origin.jar", jar.file(), jar.digest());
              case ActionOrigin.OwnWorkflow _ -> Text.of("cli.actions.origin.workflow");
              case ActionOrigin.Bundled _ -> Text.of("cli.actions.origin.shipped");
            })
        .orElseGet(() -> Text.of("cli.actions.origin.shipped"));
  }

  private String undo(ActionContract<?, ?> contract) {
    return switch (contract.inverse()) {
      case Inverse.ByAction by ->
          command.text(
              by.asked() ? "cli.operations.undo.asked" : "cli.operations.undo.by", by.action());
      case Inverse.NotNeeded none -> shown(contract, none.why());
      case Inverse.Unknown _ -> command.text("cli.operations.undo.unknown");
    };
  }

  private static List<Field> inputs(String above, List<ContractSchema.Input> inputs) {
    List<Field> fields = new ArrayList<>();
    for (ContractSchema.Input one : inputs) {
      fields.add(
          new Field(
              above + one.name(),
              one.type().word(),
              Optional.of(one.required()),
              one.preset(),
              one.words(),
              one.description()));
      fields.addAll(inputs(above + one.name() + ".", one.fields()));
    }
    return fields;
  }

  private static List<Field> outputs(String above, List<ContractSchema.Output> outputs) {
    List<Field> fields = new ArrayList<>();
    for (ContractSchema.Output one : outputs) {
      fields.add(
          new Field(
              above + one.name(),
              one.type().word(),
              Optional.empty(),
              Optional.empty(),
              one.words(),
              one.description()));
      fields.addAll(outputs(above + one.name() + ".", one.fields()));
    }
    return fields;
  }

  private String table(ActionContract<?, ?> contract, String heading, List<Field> fields) {
    TextTable table = command.table(heading);
    for (Field field : fields) {
      List<String> type = new ArrayList<>();
      type.add(field.values().isEmpty() ? field.type() : String.join(" | ", field.values()));
      if (field.required().orElse(false)) {
        type.add(command.text("cli.describe.required"));
      }
      field
          .preset()
          .ifPresent(value ->
              type.add(command.text("cli.describe.default", value.isEmpty() ? "\"\"" : value)));
      table.row(
          field.name(),
          TerminalText.line(String.join(", ", type), LONGEST),
          shown(contract, field.description()));
    }
    return fields.isEmpty() ? "" : "\n" + table.text();
  }

  private String shown(ActionContract<?, ?> contract, String ofContract) {
    return TerminalText.line(
        DeclaredAction.text(contract, ofContract).in(command.language()), LONGEST);
  }
}
