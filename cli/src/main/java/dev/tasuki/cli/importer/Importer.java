package dev.tasuki.cli.importer;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.importer.draft.CheckerObjections;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftBody;
import dev.tasuki.cli.importer.draft.NotUnderstoodException;
import dev.tasuki.cli.importer.draft.WrittenDraft;
import dev.tasuki.cli.importer.ssm.SsmDocument;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Drafts a runbook, has the checker read it, and drafts it again with a task in place of each
 * action that was refused. So the import needs no rules of its own about what actions take.
 */
public final class Importer {
  private Importer() {}

  /**
   * A draft.
   *
   * @param errors that no further draft could avoid
   */
  public record Imported(WrittenDraft draft, List<Problem> errors) {}

  /**
   * Makes it.
   *
   * @param name of the file, without its folder
   * @param owner the group that owns the runbook and does its tasks
   * @param language of its texts, unless the file is Japanese
   * @throws NotUnderstoodException if the file is neither of the two forms, or has no steps
   */
  public static Imported draft(
      DocumentText document, String name, String id, String owner, Locale language) {
    Function<Draft, DraftBody> reader = reader(document.text(), name);
    CheckerObjections objections = new CheckerObjections();
    while (true) {
      Draft draft =
          new Draft(document.isJapanese() ? Locale.JAPANESE : language, owner, objections);
      DraftBody body = reader.apply(draft);
      if (body.steps().isEmpty()) {
        throw new NotUnderstoodException("file.empty");
      }
      WrittenDraft written = new WrittenDraft(draft, body, id, name);
      if (draft.overfull()
          || written.text().getBytes(StandardCharsets.UTF_8).length > SourceText.MAXIMUM_BYTES) {
        throw new NotUnderstoodException("file.large");
      }
      List<Problem> errors =
          RunbookChecker.check(
                  new SourceText(id + ".yaml", written.text()), StandardCatalogue.get())
              .problems()
              .stream()
              .filter(problem -> problem.severity() == Severity.ERROR)
              .toList();
      boolean learned = false;
      for (Problem error : errors) {
        learned |= written.learn(error);
      }
      if (!learned) {
        return new Imported(written, errors);
      }
    }
  }

  private static Function<Draft, DraftBody> reader(String text, String name) {
    boolean markdown = name.matches("(?i).*\\.(md|markdown|mdx)");
    if (name.matches("(?i).*\\.(ya?ml|json)") || (!markdown && text.contains("mainSteps"))) {
      return SsmDocument.of(name, text)::read;
    }
    MarkdownTree tree = new MarkdownTree(text);
    return draft -> MarkdownSteps.read(draft, tree, text);
  }
}
