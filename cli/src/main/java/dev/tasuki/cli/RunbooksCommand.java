package dev.tasuki.cli;

import dev.tasuki.api.RunbookSummary;
import dev.tasuki.check.CheckedRunbook;
import dev.tasuki.definition.RunbookDefinition;
import dev.tasuki.json.Json;
import dev.tasuki.library.Library;
import dev.tasuki.plan.HighestRisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tasuki runbooks}. */
@Command(
    name = "runbooks",
    description = "The runbooks; with words only those whose texts or alerts have all of them.")
final class RunbooksCommand extends LibraryCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "WORDS",
      description = "Words, a symptom, or the name of an alert.")
  List<String> words = new ArrayList<>();

  @Override
  ExitCode execute() {
    Library library = library();
    List<RunbookSummary> found =
        library.runbooks().values().stream().filter(this::matches).map(this::summary).toList();
    if (output == Output.json) {
      terminal().print(Json.write(found) + "\n");
      return found.isEmpty() ? ExitCode.NO : ExitCode.DONE;
    }
    if (found.isEmpty()) {
      terminal().print(text("runbooks.none", String.join(" ", words)) + "\n");
      return ExitCode.NO;
    }
    TextTable listing = new TextTable(text("runbooks.head").split("\\|", -1), terminal().color());
    for (RunbookSummary runbook : found) {
      listing.row(
          runbook.id(), runbook.title(), runbook.category(), runbook.risk(), runbook.owner());
    }
    terminal().print(listing.text());
    library
        .bundle()
        .ifPresent(
            bundle ->
                terminal()
                    .print(
                        "\n"
                            + text(
                                "runbooks.bundle",
                                bundle.commit(),
                                bundle.digest(),
                                bundle.signer(),
                                bundle.madeAt())
                            + "\n"));
    return ExitCode.DONE;
  }

  private boolean matches(CheckedRunbook runbook) {
    String all = searchable(runbook.definition()) + searchable(runbook.definition("ja"));
    return words.stream()
        .flatMap(word -> Arrays.stream(SearchText.of(word).strip().split("\\s+", -1)))
        .allMatch(all::contains);
  }

  private static String searchable(RunbookDefinition definition) {
    return SearchText.of(
        String.join(
            "\n",
            definition.id(),
            definition.title(),
            definition.category(),
            definition.summary().orElse(""),
            String.join("\n", alerts(definition)),
            ""));
  }

  private RunbookSummary summary(CheckedRunbook runbook) {
    RunbookDefinition definition = runbook.definition(terminal().language().getLanguage());
    return new RunbookSummary(
        definition.id(),
        definition.title(),
        definition.category(),
        definition.owner(),
        HighestRisk.of(runbook.pin()).word(),
        alerts(definition));
  }

  /** The conditions of its triggers, as they are written. */
  private static List<String> alerts(RunbookDefinition definition) {
    return definition.triggers().stream().map(trigger -> trigger.when().text()).toList();
  }
}
