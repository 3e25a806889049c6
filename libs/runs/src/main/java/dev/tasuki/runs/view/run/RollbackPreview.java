package dev.tasuki.runs.view.run;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.loop.LeftOut;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Which changes a rollback would take back, in that order, and which would stay. */
public record RollbackPreview(List<RunChange> takenBack, List<RunChange> staying) {
  private static final int MOST_NAMED = 3;

  public static RollbackPreview of(List<RunChange> changes) {
    List<RunChange> open = changes.stream().filter(it -> it.undo() != UndoState.UNDONE).toList();
    return new RollbackPreview(
        open.stream().filter(RollbackPreview::isUndoable).toList().reversed(),
        open.stream().filter(it -> !isUndoable(it)).toList());
  }

  /** A child run that is over can no longer roll back. */
  private static boolean isUndoable(RunChange change) {
    return (change.undo() == UndoState.REGISTERED || change.undo() == UndoState.RUNNING)
        && !change.action().equals("run");
  }

  /** Whether the run has made changes, none of which can be taken back. */
  public static boolean leavesEveryChange(RunView run) {
    RollbackPreview preview = of(run.changes());
    return preview.takenBack.isEmpty()
        && run.leftOut().map(LeftOut::undoable).orElse(0) == 0
        && !preview.staying.isEmpty()
        && preview.staying.stream().noneMatch(it -> it.cleanUp().isPresent());
  }

  /** What an abort may do with the changes. A run that is rolling back refuses a second undo. */
  public static List<String> choicesOfAnAbort(RunView run) {
    return isUnderWay(run) ? List.of("leave") : List.of("undo", "leave");
  }

  private static boolean isUnderWay(RunView run) {
    return run.state() == RunState.UNDOING
        || run.open().held().stream().anyMatch(held -> held.path().matches(".+/undo(/.*)?"));
  }

  /**
   * A sentence for each of the two lists; none if no change is left, or if the rollback has begun.
   * They are not escaped.
   */
  public static List<String> inWords(RunView run, Locale language) {
    if (isUnderWay(run)) {
      return List.of();
    }
    RollbackPreview preview = of(run.changes());
    int takenBack = preview.takenBack.size() + run.leftOut().map(LeftOut::undoable).orElse(0);
    int staying = preview.staying.size() + run.leftOut().map(LeftOut::staying).orElse(0);
    List<Text> sentences = new ArrayList<>();
    if (takenBack > 0) {
      sentences.add(
          Text.of(
              "asked.rollback.takes-back",
              takenBack,
              names(run, preview.takenBack, takenBack, language)));
    }
    if (staying > 0) {
      if (sentences.isEmpty()) {
        sentences.add(Text.of("asked.rollback.nothing"));
      }
      sentences.add(
          Text.of("asked.rollback.stays", staying, names(run, preview.staying, staying, language)));
    }
    if (preview.staying.stream().anyMatch(it -> it.cleanUp().isPresent())) {
      sentences.add(Text.of("asked.rollback.cleanup"));
    }
    return sentences.stream().map(it -> it.in(language)).toList();
  }

  private static Text names(RunView run, List<RunChange> changes, int count, Locale language) {
    List<Text> names = new ArrayList<>();
    changes.stream()
        .limit(MOST_NAMED)
        .forEach(it -> names.add(Text.literal(ChangeLine.name(run, it, language)).cut(80)));
    if (count > names.size()) {
      names.add(
          names.isEmpty()
              ? Text.of("view.items.elsewhere")
              : Text.of("list.and-more", count - names.size()));
    }
    return Text.join(", ", names);
  }
}
