package dev.tasuki.protocol.library;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code POST /api/v1/runbooks/reload}: how the runbooks in force have changed.
 *
 * @param runbooks by id; a runbook also changes with a script, block or guard that it uses
 * @param files of the team, with scripts
 * @param origin the commit or bundle that is in force now; absent for folders
 * @param noteTexts what the changes mean for standing approvals
 */
public record ReloadAnswer(
    Changes runbooks,
    Changes files,
    Optional<String> origin,
    @WithEnglish("notes") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Text> noteTexts) {
  public ReloadAnswer {
    noteTexts = List.copyOf(noteTexts);
  }

  public ReloadAnswer(Changes runbooks, Changes files, Optional<String> origin) {
    this(runbooks, files, origin, List.of());
  }

  public ReloadAnswer noting(List<Text> texts) {
    return new ReloadAnswer(runbooks, files, origin, texts);
  }

  /** Names, sorted. */
  public record Changes(List<String> added, List<String> changed, List<String> removed) {
    public Changes {
      added = List.copyOf(added);
      changed = List.copyOf(changed);
      removed = List.copyOf(removed);
    }

    /** Compares what stands under each name. */
    public static Changes between(SortedMap<String, ?> before, SortedMap<String, ?> after) {
      return new Changes(
          after.keySet().stream().filter(name -> !before.containsKey(name)).toList(),
          after.keySet().stream()
              .filter(name -> before.containsKey(name))
              .filter(name -> !Objects.equals(before.get(name), after.get(name)))
              .toList(),
          before.keySet().stream().filter(name -> !after.containsKey(name)).toList());
    }
  }

  /** One line for each kind of change, or one that says that there is none. */
  public List<String> lines(Locale language) {
    List<String> lines = new ArrayList<>();
    add(lines, "branch.reload.runbooks.added", runbooks.added(), language);
    add(lines, "branch.reload.runbooks.changed", runbooks.changed(), language);
    add(lines, "branch.reload.runbooks.removed", runbooks.removed(), language);
    add(lines, "branch.reload.files.added", files.added(), language);
    add(lines, "branch.reload.files.changed", files.changed(), language);
    add(lines, "branch.reload.files.removed", files.removed(), language);
    if (lines.isEmpty()) {
      lines.add(Text.of("branch.reload.nothing").in(language));
    }
    origin.ifPresent(it -> lines.add(Text.of("branch.reload.origin", it).in(language)));
    noteTexts.forEach(it -> lines.add(it.in(language)));
    return lines;
  }

  /** The names are no argument of the text, which would cut a long list. */
  private static void add(List<String> lines, String key, List<String> names, Locale language) {
    if (!names.isEmpty()) {
      lines.add(Text.of(key).in(language) + " " + String.join(", ", names));
    }
  }
}
