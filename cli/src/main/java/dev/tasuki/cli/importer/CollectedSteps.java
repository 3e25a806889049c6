package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.command.ShellSession;
import dev.tasuki.cli.importer.draft.Alternatives.Part;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds steps to the open section, each with the text that was read since the step before it. */
final class CollectedSteps {
  final OpenSections sections;

  /** The text that will stand above the next step. */
  final List<String> comments = new ArrayList<>();

  private final Draft draft;
  private final ShellSession shell;
  private int count;

  CollectedSteps(Draft draft, ShellSession shell) {
    this.draft = draft;
    this.shell = shell;
    sections = new OpenSections(draft);
  }

  /** How many tasks and blocks of commands have been added. */
  int count() {
    return count;
  }

  /** Adds a block of commands, and returns the first step that came of it. */
  Optional<DraftStep> commands(List<String> lines, int line, SectionProse prose) {
    String lead = prose.lead;
    boolean oneOf = ProseWords.ONE_OF.in(lead);
    ShellSession.BlockSteps read = shell.read(lines, line, prose.titleOfStep(), oneOf);
    Optional<DraftStep> first =
        read.parts().stream().flatMap(part -> part.steps().stream()).findFirst();
    if (first.isPresent()) {
      first.get().commentFirst(comments);
      comments.clear();
      boolean asked = sections.addBlock(prose.labelOfStep(), read.parts(), oneOf);
      if (ProseWords.PROHIBITION.in(lead) || (ProseWords.CONDITION.in(lead) && !asked)) {
        first
            .get()
            .decide(
                draft.text("draft.todo.condition", DraftText.line(DraftText.masked(lead), 200)));
      }
    }
    // A block that only sets variables is part of its item all the same.
    count++;
    prose.endStep();
    comments.addAll(read.after());
    return first;
  }

  /** Adds a manual task that is made of prose. */
  void instruction(String text, int line, String title) {
    task(text, line, title, "", true, "");
  }

  /**
   * Adds a manual task.
   *
   * @param why the reason that it is no script; may be empty
   * @param label the text that may make it an option, or conditional
   */
  void task(String text, int line, String title, String why, boolean gated, String label) {
    String place = draft.text("draft.place.line", String.valueOf(line));
    List<DraftStep> steps =
        draft.byHand(
            new DraftOrigin(draft.nextOrigin(), place, title, text, text), why, gated, Map.of());
    steps.getFirst().commentFirst(comments);
    comments.clear();
    sections.add(Part.of(label, steps));
    count++;
  }
}
