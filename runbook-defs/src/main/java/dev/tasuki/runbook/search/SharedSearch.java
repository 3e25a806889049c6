package dev.tasuki.runbook.search;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a search until its files or settings change. Loading a library takes seconds and tens of
 * megabytes, so a worker also takes the one that a starter in its process has loaded. It never
 * decides what runs. Thread-safe.
 */
public final class SharedSearch {
  public static final SharedSearch OF_THIS_PROCESS = new SharedSearch();

  private record Kept(List<Object> inputs, Supplier<RunbookSearch> search) {}

  private volatile Optional<Kept> kept = Optional.empty();

  SharedSearch() {}

  /**
   * Takes a library that was loaded for another purpose. It is indexed at the first search.
   *
   * @param basis as {@link Library#basis} was before the loading
   */
  public void offer(RunbookFiles files, List<Object> basis, Library library) {
    List<CheckedRunbook> runbooks = List.copyOf(library.runbooks().values());
    kept =
        Optional.of(
            new Kept(
                List.of(files.texts(), basis),
                Suppliers.memoize(() -> new RunbookSearch(runbooks))));
  }

  /** The search of these files and the shipped ones. */
  public synchronized RunbookSearch of(RunbookFiles files, TasukiConfiguration configuration) {
    List<Object> basis = Library.basis(configuration);
    if (kept.filter(it -> it.inputs().equals(List.of(files.texts(), basis))).isEmpty()) {
      offer(files, basis, Library.load(files, configuration));
    }
    return kept.orElseThrow().search().get();
  }
}
