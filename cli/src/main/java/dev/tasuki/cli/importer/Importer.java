package dev.tasuki.cli.importer;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.importer.markdown.Outline;
import dev.tasuki.cli.importer.markdown.Part;
import dev.tasuki.cli.importer.markdown.SectionRoles;
import dev.tasuki.cli.importer.markdown.SectionSteps;
import dev.tasuki.cli.importer.rundeck.RundeckJobs;
import dev.tasuki.cli.importer.ssm.SsmDocument;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.draft.CheckerObjections;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftBody;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.WrittenDraft;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Drafts a runbook, has the checker read it, and drafts it again with a task in place of each
 * action that was refused. So the import needs no rules of its own about what actions take.
 */
public final class Importer {
  private final String text;
  private final String name;
  private final String owner;
  private final String runner;
  private final Locale language;

  /**
   * A draft.
   *
   * @param errors that no further draft could avoid
   */
  public record Imported(String id, WrittenDraft draft, List<Problem> errors) {}

  /**
   * Takes a document.
   *
   * @param name of the file, without its folder
   * @param owner the group that owns the runbook and does its tasks
   * @param runner where its scripts run
   * @param language of its texts, unless the file is Japanese
   */
  public Importer(
      DocumentText document, String name, String owner, String runner, Locale language) {
    this.text = document.text();
    this.name = name;
    this.owner = owner;
    this.runner = runner;
    this.language = document.isJapanese() ? Locale.JAPANESE : language;
  }

  /** Refuses a file by its name, before anything tries to read it as text. */
  public static void refuseByName(String name) {
    UnsupportedFormats.refuse(name, "");
  }

  static boolean isNamedMarkdown(String name) {
    return name.matches("(?i).*\\.(md|markdown|mdx)");
  }

  /**
   * The drafts.
   *
   * @param author says what the sections of a Markdown document are, and where its commands run
   * @throws NotUnderstoodException if the file has an unsupported format, or no steps
   */
  public List<Imported> drafts(String id, Function<Part.Section, SectionRoles> author) {
    if (RundeckJobs.recognizes(name, text)) {
      return jobs(id);
    }
    boolean automation = !isNamedMarkdown(name) && text.contains("mainSteps");
    if (!automation) {
      UnsupportedFormats.refuse(name, text);
    }
    List<Imported> drafts = new ArrayList<>();
    if (automation || name.matches("(?i).*\\.(ya?ml|json)")) {
      draft(id, runner, SsmDocument.of(name, text)::read).ifPresent(drafts::add);
    } else {
      Part.Section root = new Outline(text).root;
      SectionRoles roles = author.apply(root);
      Set<String> taken = new HashSet<>(Set.of(id));
      for (Part.Section section : root.all().toList()) {
        if (section.line() == 0 || roles.of(section) == SectionRoles.Role.SEPARATE) {
          String own = section.line() == 0 ? id : DraftIds.ofProcedure(id, section.title(), taken);
          draft(
                  own,
                  roles.runner().orElse(runner),
                  draft -> new SectionSteps(draft, text, root, roles, section).read())
              .ifPresent(drafts::add);
        }
      }
    }
    if (drafts.isEmpty()) {
      throw new NotUnderstoodException("draft.file.empty");
    }
    return drafts;
  }

  /** The drafts of Rundeck's jobs are named after the jobs, unless the user has chosen an id. */
  private List<Imported> jobs(String id) {
    List<Imported> drafts = new ArrayList<>();
    new RundeckJobs(
            name,
            text,
            Optional.of(id).filter(_ -> !id.equals(DraftIds.ofFile(name))),
            (job, reader) -> {
              drafts.add(draft(job, runner, reader).orElseThrow());
              return drafts.getLast().draft();
            })
        .draftAll();
    return drafts;
  }

  /** Empty if there are no steps. */
  private Optional<Imported> draft(String id, String runner, Function<Draft, DraftBody> reader) {
    CheckerObjections objections = new CheckerObjections();
    while (true) {
      Draft draft = new Draft(language, owner, runner, objections);
      DraftBody body = reader.apply(draft);
      if (draft.startsOver()) {
        continue;
      }
      if (body.steps().isEmpty()) {
        return Optional.empty();
      }
      WrittenDraft written = new WrittenDraft(draft, body, id, name);
      if (draft.overfull()
          || written.text().getBytes(StandardCharsets.UTF_8).length > SourceText.MAXIMUM_BYTES) {
        throw new NotUnderstoodException("draft.file.large");
      }
      SourceText source = new SourceText(id + ".yaml", written.text());
      List<Problem> errors =
          FilesChecker.check(
                  List.of(List.of(source), draft.head().children()), StandardCatalogue.get())
              .problems()
              .stream()
              .filter(problem -> problem.place().file().equals(source.file()))
              .filter(problem -> problem.severity() == Severity.ERROR)
              .toList();
      boolean learned = false;
      for (Problem error : errors) {
        learned |= written.learn(error);
      }
      if (!learned) {
        return Optional.of(new Imported(id, written, errors));
      }
    }
  }
}
