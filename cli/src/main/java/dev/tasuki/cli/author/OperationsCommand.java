package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "operations",
    description = "Lists the AWS operations of aws.call, with fields and risk.")
public final class OperationsCommand extends TerminalCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SERVICE",
      description = "An AWS service, such as ec2.")
  String service = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATION",
      description = "Such as ModifyVolume or modify-volume. Part of a name lists all matches.")
  String operation = "";

  @Override
  public ExitCode execute() {
    terminal().print(service.isEmpty() ? services() : found());
    return ExitCode.DONE;
  }

  private String services() {
    TextTable table = table("cli.operations.services");
    for (String name : AwsServices.names()) {
      AwsService one = AwsServices.of(name);
      table.row(name, String.valueOf(one.operationNames().size()), one.metadata().title());
    }
    return table.text();
  }

  private String found() {
    String wanted = operation.toLowerCase(Locale.ROOT).replace("-", "");
    List<String> names =
        AwsServices.find(service).map(AwsService::operationNames).orElse(List.of()).stream()
            .filter(name -> name.toLowerCase(Locale.ROOT).contains(wanted))
            .toList();
    return names.stream()
        .filter(wanted::equalsIgnoreCase)
        .findFirst()
        .map(this::described)
        .orElseGet(() -> names.isEmpty() ? described(operation) : listed(names));
  }

  private String listed(List<String> names) {
    TextTable table = table("cli.operations.list");
    for (String name : names) {
      ReviewedRow row = AwsServices.of(service).row(name);
      if (row.refused().isPresent()) {
        table.row(name, "-", "-", text("cli.operations.refused"));
      } else {
        table.row(name, row.risk().word(), repeat(row), judged(row));
      }
    }
    return table.text();
  }

  /** Ends the command with what the checker would say, if a runbook cannot call it. */
  private ContractFacts facts(String name) {
    TreeMap<String, String> with = new TreeMap<>(Map.of("service", service, "operation", name));
    if (CallAws.CONTRACT.choose(with) instanceof Choice.Unknown unknown) {
      throw new CliException(
          ExitCode.NO,
          Stream.concat(Stream.of(unknown.text()), unknown.hintText().stream())
              .map(said -> said.in(terminal().language()))
              .collect(Collectors.joining("\n")));
    }
    return CallAws.CONTRACT.facts(with);
  }

  private String described(String name) {
    ContractFacts facts = facts(name);
    AwsService known = AwsServices.of(service);
    ReviewedRow row = known.row(name);
    TextTable params = table("cli.operations.params");
    params(params, "", facts.schema().input("params").orElseThrow().fields());
    TextTable answer = table("cli.operations.answer");
    answer(answer, "", facts.schema().outputs());
    return text("cli.operations.risk", service, name, row.risk().word(), repeat(row), judged(row))
        + "\n"
        + line("cli.operations.undo", Stream.of(undo(facts.inverse())))
        + line("cli.operations.facts", facts.approvalFacts().stream())
        + line("cli.operations.done", row.done().stream())
        + line(
            "cli.operations.waiters",
            known.operation(name).waiters().stream().map(AwsOperation.Waiter::name))
        + line(
            "cli.operations.iam",
            facts.permissions().stream().map(one -> ((Permission.Iam) one).action()))
        + "https://docs.aws.amazon.com/goto/WebAPI/%s/%s\n\n%s\n%s"
            .formatted(known.metadata().uid(), name, params.text(), answer.text());
  }

  private String undo(Inverse inverse) {
    return switch (inverse) {
      case Inverse.ByAction by ->
          text(
              by.asked() ? "cli.operations.undo.asked" : "cli.operations.undo.by",
              String.valueOf(by.constants().get("operation")));
      case Inverse.NotNeeded none -> Text.ofContract(none.why()).in(terminal().language());
      case Inverse.Unknown _ -> text("cli.operations.undo.unknown");
    };
  }

  private void params(TextTable table, String above, List<ContractSchema.Input> fields) {
    for (ContractSchema.Input field : fields) {
      table.row(
          above + field.name(),
          field.required() ? text("cli.operations.required") : "",
          type(field.type(), field.words()));
      params(table, above + "  ", field.fields());
    }
  }

  private static void answer(TextTable table, String above, List<ContractSchema.Output> fields) {
    for (ContractSchema.Output field : fields) {
      table.row(above + field.name(), type(field.type(), field.words()));
      answer(table, above + "  ", field.fields());
    }
  }

  private static String type(ValueType type, List<String> words) {
    return type.word().replaceAll("aws\\.\\S+", "record")
        + (words.isEmpty() ? "" : ": " + String.join(", ", words));
  }

  private String line(String key, Stream<String> values) {
    String joined = values.collect(Collectors.joining(", "));
    return joined.isEmpty() ? "" : text(key, joined) + "\n";
  }

  private String judged(ReviewedRow row) {
    return text(row.reviewed() ? "cli.operations.reviewed" : "cli.operations.default");
  }

  private static String repeat(ReviewedRow row) {
    return row.repeat().name().toLowerCase(Locale.ROOT);
  }
}
