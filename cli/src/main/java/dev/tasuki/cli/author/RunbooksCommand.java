package dev.tasuki.cli.author;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.RunbookSummary;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.plan.HighestRisk;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.runbook.search.RunbookSearch.Ranked;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "runbooks",
    description = {
      "Lists runbooks, or searches by words, alert or symptom.",
      "Words must all match. A sentence also finds the five closest runbooks."
    })
public final class RunbooksCommand extends LibraryCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "WORDS",
      description = "Words, the name of an alert, or a sentence about what you see.")
  List<String> words = new ArrayList<>();

  @Override
  public ExitCode execute() {
    Library library = library();
    String typed = String.join(" ", words);
    RunbookSearch.Found search =
        typed.isBlank()
            ? new RunbookSearch.Found(List.of(), List.of())
            : new RunbookSearch(library.runbooks().values()).search(words);
    List<Ranked> fitting = search.fitting();
    List<RunbookSummary> found =
        typed.isBlank()
            ? library.runbooks().values().stream().map(this::summary).toList()
            : summaries(fitting);
    if (output == Output.json) {
      terminal().print(Json.write(found) + "\n");
      return found.isEmpty() ? ExitCode.NO : ExitCode.DONE;
    }
    if (found.isEmpty()) {
      List<Ranked> nearest = search.nearest();
      if (nearest.isEmpty()) {
        terminal().show(text("cli.runbooks.none", typed) + "\n");
      } else {
        terminal().show(text("cli.runbooks.nearest") + "\n");
        list(summaries(nearest), nearest);
      }
      return ExitCode.NO;
    }
    list(found, fitting);
    library
        .bundle()
        .ifPresent(bundle ->
            terminal()
                .print(
                    "\n"
                        + text(
                            "cli.runbooks.bundle",
                            bundle.commit(),
                            bundle.digest(),
                            bundle.signer(),
                            bundle.madeAt())
                        + "\n"));
    return ExitCode.DONE;
  }

  private void list(List<RunbookSummary> runbooks, List<Ranked> ranked) {
    TextTable listing = table("cli.runbooks.head");
    for (int i = 0; i < runbooks.size(); i++) {
      RunbookSummary runbook = runbooks.get(i);
      listing.row(
          runbook.id(), runbook.title(), runbook.category(), runbook.risk(), runbook.owner());
      if (!ranked.isEmpty()) {
        listing.note(text("cli.runbooks.because", ranked.get(i).because(terminal().language())));
      }
    }
    terminal().print(listing.text());
  }

  private List<RunbookSummary> summaries(List<Ranked> ranked) {
    return ranked.stream().map(Ranked::runbook).map(this::summary).toList();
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
