package dev.tasuki.runs.view.loop;

/**
 * What a folded view leaves out of its lists. It all belongs to the items of long loops.
 *
 * @param covered steps and cleanups of the open approval requests
 * @param undoable changes that a rollback would take back
 * @param staying changes that it would not
 * @param undone changes that are undone
 */
public record LeftOut(int steps, int held, int covered, int undoable, int staying, int undone) {
  public int changes() {
    return undoable + staying + undone;
  }
}
