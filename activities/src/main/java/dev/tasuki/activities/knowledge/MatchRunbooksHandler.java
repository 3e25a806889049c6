package dev.tasuki.activities.knowledge;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.incident.ReportCleanupItems;
import dev.tasuki.catalogue.knowledge.MatchRunbooks.Candidate;
import dev.tasuki.catalogue.knowledge.MatchRunbooks.Input;
import dev.tasuki.catalogue.knowledge.MatchRunbooks.Output;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.runbook.search.SharedSearch;
import dev.tasuki.runbook.search.StatedSymptoms;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Ranks the runbooks of this worker's tasuki.yml, except the one that asks and those that close an
 * incident.
 */
public final class MatchRunbooksHandler implements ReadingHandler<Input, Output> {
  private static final Duration READ_AGAIN = Duration.ofMinutes(1);
  private static final int LONGEST = 250;

  private final Supplier<RunbookSearch> search;
  private final Locale language;

  /** The library is first read when it is needed. Titles and reasons are in the given language. */
  public MatchRunbooksHandler(Supplier<RunbookSearch> search, Locale language) {
    this.search = Suppliers.memoizeWithExpiration(search::get, READ_AGAIN);
    this.language = language;
  }

  /** Without its folder, a worker would answer that none of the installation's runbooks fits. */
  public static RunbookSearch search(RunbookFiles files, TasukiConfiguration configuration) {
    for (Problem problem : files.problems()) {
      if (problem.code() == RunbookError.FILE_UNREADABLE
          && !Files.isRegularFile(Path.of(problem.place().file()))) {
        throw new RunbookException(
            RunbookError.TARGET_UNCONFIGURED,
            Text.of("runbooks.unreadable", problem.place().file()));
      }
    }
    return SharedSearch.OF_THIS_PROCESS.of(files, configuration);
  }

  @Override
  public Output read(Input input, Attempt attempt) {
    List<Candidate> candidates =
        search.get().rank(input.alerts(), input.category(), input.text()).stream()
            .filter(ranked -> !closesIncidents(ranked.runbook()))
            .filter(ranked -> !input.strict() || isPointedTo(ranked, input.text()))
            .map(this::candidate)
            .filter(candidate -> !candidate.id().equals(attempt.call().run().runbook()))
            .limit(input.most())
            .toList();
    return new Output(candidates, candidates.stream().map(Candidate::id).toList());
  }

  private static boolean isPointedTo(RunbookSearch.Ranked ranked, String text) {
    return ranked.alerts() > 0 || StatedSymptoms.areIn(text, ranked.runbook());
  }

  /**
   * A runbook that closes incidents matches the words of any incident, but fixes none. It is
   * recognized by its search for cleanup items.
   */
  private static boolean closesIncidents(CheckedRunbook runbook) {
    return runbook.calls().stream()
        .anyMatch(call -> call.action().equals(ReportCleanupItems.CONTRACT.name()));
  }

  private Candidate candidate(RunbookSearch.Ranked ranked) {
    RunbookDefinition runbook = ranked.runbook().definition(language.getLanguage());
    return new Candidate(
        runbook.id(),
        ShortText.of(runbook.title(), LONGEST),
        ShortText.of(ranked.because(language), LONGEST));
  }
}
