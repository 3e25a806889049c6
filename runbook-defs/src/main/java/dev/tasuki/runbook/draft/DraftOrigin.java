package dev.tasuki.runbook.draft;

/**
 * A command, or a step of another system, as the imported file has it.
 *
 * @param number from {@link Draft#nextOrigin}: the same each time the file is read
 * @param place where it stands, for users
 * @param written as it is written
 * @param filled the same with its variables as expressions ({@link DraftText})
 */
public record DraftOrigin(int number, String place, String title, String written, String filled) {

  public DraftOrigin numbered(int other) {
    return new DraftOrigin(other, place, title, written, filled);
  }

  public DraftOrigin filled(String text) {
    return new DraftOrigin(number, place, title, written, text);
  }
}
