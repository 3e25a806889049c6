package dev.tasuki.cli.author;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.runbook.schema.LanguageSchema;
import picocli.CommandLine.Command;

@Command(
    name = "schema",
    description = "Prints the JSON Schema for editors, with your own actions.")
public final class SchemaCommand extends LibraryCommand {
  @Override
  public ExitCode execute() {
    reportUnusableActions();
    terminal().print(LanguageSchema.write(catalogue()));
    return ExitCode.DONE;
  }
}
