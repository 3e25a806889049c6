package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.shell.TerminalCommands;
import java.util.List;

/**
 * Lays out commands among the words that a reader of the document sees around them.
 *
 * @param from the line of the block at which they begin
 */
record CommandText(
    Forms forms,
    BlockSteps.Around around,
    List<String> block,
    int from,
    int to,
    String written,
    List<String> commands) {

  /**
   * The pages of the form that decides about them.
   *
   * @param setUp what a script would repeat first
   */
  List<String> pages(String setUp, String question) {
    boolean leads = from == 0 && !around.lead().isEmpty();
    String text =
        Forms.paragraphs(
            List.of(
                around.path(),
                leads ? around.lead() : forms.under(around.above(), Forms.EXCERPT),
                comment(),
                Forms.fenced(written),
                content(),
                following(around.following()),
                setUp));
    return Forms.pages(
        text,
        most ->
            List.of(
                around.path(),
                forms.under(around.above(), most),
                Forms.shortened(comment(), most),
                Forms.fenced(Forms.shortened(written, most)),
                following(Forms.shortened(around.following(), most))),
        around.hint() + reminders() + question);
  }

  /** The text of their manual task, which has what an editor among them is opened for. */
  String task(String preparation) {
    String before =
        edits() && content().isEmpty() && !around.lead().isEmpty()
            ? around.lead()
            : around.above().isEmpty()
                ? ""
                : Forms.shortened(around.above().getLast(), Forms.EXCERPT);
    String after = edits() && content().isEmpty() ? following(around.following()) : content();
    return Forms.paragraphs(List.of(around.path(), before, preparation, written, after));
  }

  private boolean edits() {
    return commands.stream().anyMatch(TerminalCommands::opensEditor);
  }

  /** The last commands of the block show it too, so that it is never lost. */
  private String content() {
    return edits() || to == block.size() ? around.content() : "";
  }

  /** The last comment before them in their block, unless they have their own. */
  private String comment() {
    return block.subList(0, written.startsWith("#") ? 0 : from).reversed().stream()
        .filter(line -> line.startsWith("#"))
        .findFirst()
        .orElse("");
  }

  private String following(String text) {
    return text.isEmpty() ? "" : forms.draft().text("draft.ask.following") + "\n" + text;
  }

  private String reminders() {
    if (!commands.isEmpty() && commands.stream().allMatch(Checks::onlyReads)) {
      return "";
    }
    String notes = DraftText.line(String.join(", ", around.notes()), 120);
    return (notes.isEmpty() ? "" : forms.draft().text("draft.ask.notes", notes) + "\n")
        + (around.follows() ? forms.draft().text("draft.ask.late") + "\n" : "");
  }
}
