package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Patterns;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.importer.DocumentText;
import dev.tasuki.cli.importer.DraftIds;
import dev.tasuki.cli.importer.Importer;
import dev.tasuki.cli.importer.markdown.Part;
import dev.tasuki.cli.importer.markdown.SectionRoles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.WrittenDraft;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "import",
    description = "Drafts runbooks from Markdown, SSM Automation or Rundeck jobs.")
public final class ImportCommand extends TerminalCommand {
  private static final String ID = "[a-z][a-z0-9]*(-[a-z0-9]+)*";
  private static final int LONGEST_RUNNER = 63;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Markdown with commands, an Automation document, or Rundeck jobs in YAML, XML or JSON.")
  Path file = Path.of("");

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "The runbook's id. Default: derived from the file name.")
  Optional<String> named = Optional.empty();

  @Option(
      names = "--owner",
      paramLabel = "GROUP",
      description =
          "The group that owns it and does its manual tasks. Default: the first group in tasuki.yml, or @sre.")
  Optional<String> owner = Optional.empty();

  @Option(
      names = "--runner",
      paramLabel = "NAME",
      description =
          "The runner that the commands are meant for, such as local. Without it, scripts use local, and a Markdown command that depends on its machine is a manual task.")
  Optional<String> runner = Optional.empty();

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description =
          "The file's encoding, such as windows-31j or windows-1252. Default: UTF-8, or what its byte order mark says.")
  Optional<String> encoding = Optional.empty();

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description = "Where to write ID.yaml. Default: the current folder.")
  Path folder = Path.of("");

  @Option(
      names = "--single",
      description = "Writes one draft, and asks nothing about the sections.")
  boolean single;

  @Option(
      names = "--sequence",
      paramLabel = "SECTION",
      description = "A section, by its heading or line, that is part of every run. Repeatable.")
  List<String> sequence = new ArrayList<>();

  @Option(
      names = "--choice",
      paramLabel = "SECTION",
      description = "A section that is an alternative to those beside it. Name each of them.")
  List<String> choice = new ArrayList<>();

  @Option(
      names = "--separate",
      paramLabel = "SECTION",
      description = "A section that becomes a runbook of its own. Repeatable.")
  List<String> separate = new ArrayList<>();

  @Option(
      names = "--omit",
      paramLabel = "SECTION",
      description = "A section to leave out. Repeatable.")
  List<String> omit = new ArrayList<>();

  private boolean holdsSections;

  @Override
  public ExitCode execute() throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new CliException(ExitCode.NO, text("cli.import.none", file));
    }
    String name = file.getFileName().toString();
    String id = named.orElseGet(() -> DraftIds.ofFile(name));
    if (!id.matches(ID) || id.length() > DraftIds.LONGEST) {
      throw wrongUsage("cli.new.id", id);
    }
    if (runner.isPresent() && !isRunner(runner.get())) {
      throw wrongUsage("cli.import.runner", runner.get());
    }
    if (single && !separate.isEmpty()) {
      throw wrongUsage("cli.import.single");
    }
    List<Importer.Imported> drafts = read(name, id);
    if (namesSections() && !holdsSections) {
      throw wrongUsage("cli.import.sections", file);
    }
    for (Importer.Imported imported : drafts) {
      if (Files.exists(fileOf(imported))) {
        throw new CliException(ExitCode.NO, text("cli.import.exists", fileOf(imported)));
      }
    }
    boolean checked = true;
    for (Importer.Imported imported : drafts) {
      checked &= write(imported);
    }
    if (holdsSections) {
      sayHowToAutomate(drafts.stream().map(Importer.Imported::draft).toList());
    }

    return checked ? ExitCode.DONE : ExitCode.NO;
  }

  /** A draft from Markdown is a checklist, which its author may not expect. */
  private void sayHowToAutomate(List<WrittenDraft> drafts) {
    if (runner.isEmpty() && drafts.stream().anyMatch(it -> it.tasks() > 0)) {
      terminal().print("\n" + text("cli.import.next.runner") + "\n");
    }
    if (drafts.stream().anyMatch(it -> it.tasks() + it.scripts() > 0)) {
      terminal().print("\n" + text("cli.import.next.undo") + "\n");
    }
  }

  static boolean isRunner(String name) {
    return name.matches(Patterns.LISTED) && name.length() <= LONGEST_RUNNER;
  }

  private Path fileOf(Importer.Imported imported) {
    return folder.resolve(imported.id() + ".yaml");
  }

  /** Whether the draft passes the checker. */
  private boolean write(Importer.Imported imported) throws IOException {
    String id = imported.id();
    Path written = fileOf(imported);
    WrittenDraft draft = imported.draft();
    Files.createDirectories(folder.toAbsolutePath());
    Files.writeString(written, draft.text(), StandardOpenOption.CREATE_NEW);
    draft.leftOut().forEach(what -> terminal().print(TerminalText.line(what) + "\n"));
    draft
        .decisions()
        .forEach((line, what) ->
            terminal().print(written + ":" + line + ": " + TerminalText.line(what) + "\n"));
    terminal()
        .print(
            "\n"
                + text(
                    "cli.import.done",
                    written,
                    draft.actions(),
                    draft.tasks(),
                    draft.decisions().size(),
                    draft.scripts())
                + "\n");
    if (ShippedFiles.folders().containsKey(id)) {
      terminal().print(text("cli.new.hides", id) + "\n");
    }
    if (imported.errors().isEmpty()) {
      return true;
    }
    SourceTexts lines = new SourceTexts(List.of(new SourceText(id + ".yaml", draft.text())));
    terminal().print(ProblemRenderer.text(imported.errors(), lines, terminal().language()));
    return false;
  }

  private List<Importer.Imported> read(String name, String id) throws IOException {
    String group = group();
    Optional<Charset> charset = encoding.map(this::charset);
    try (InputStream in = Files.newInputStream(file)) {
      Importer.refuseByName(name);
      byte[] bytes = in.readNBytes(SourceText.MAXIMUM_BYTES + 1);
      if (bytes.length > SourceText.MAXIMUM_BYTES) {
        throw new NotUnderstoodException("draft.file.large");
      }
      DocumentText document = DocumentText.of(bytes, charset);
      return new Importer(
              document, name, group, runner.orElse(Draft.LOCAL_RUNNER), terminal().language())
          .drafts(id, this::roles);
    } catch (NotUnderstoodException why) {
      throw new CliException(
          ExitCode.NO, text("cli.import.refused", file, why.in(terminal().language())), why);
    }
  }

  private boolean namesSections() {
    return !(sequence.isEmpty() && choice.isEmpty() && separate.isEmpty() && omit.isEmpty());
  }

  private SectionRoles roles(Part.Section root) {
    holdsSections = true;
    SectionRoles roles = new SectionRoles();
    runner.ifPresent(roles::on);
    sequence.forEach(name -> roles.set(root, name, SectionRoles.Role.SEQUENCE));
    choice.forEach(name -> roles.set(root, name, SectionRoles.Role.CHOICE));
    separate.forEach(name -> roles.set(root, name, SectionRoles.Role.SEPARATE));
    omit.forEach(name -> roles.set(root, name, SectionRoles.Role.OMIT));
    if (terminal().interactive() && !single && !namesSections()) {
      new ImportQuestions(terminal(), roles).askAbout(root);
      runner = roles.runner();
    }
    return roles;
  }

  private Charset charset(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.WRONG_USAGE, text("cli.import.charset", name), e);
    }
  }

  private String group() {
    String group =
        owner
            .or(() ->
                terminal()
                    .configurationFile(Optional.empty())
                    .flatMap(found ->
                        ConfigurationReader.read(found, terminal().environment()).configuration())
                    .flatMap(configuration ->
                        configuration.people().groups().keySet().stream().findFirst()))
            .orElse("sre")
            .replaceFirst("^@", "");
    if (!group.matches(ID)) {
      throw wrongUsage("cli.import.owner", group);
    }
    return "@" + group;
  }
}
