package dev.tasuki.cli.importer.markdown;

import dev.tasuki.runbook.draft.shell.ShellStatement;
import dev.tasuki.runbook.draft.shell.TerminalCommands;
import java.util.List;
import java.util.stream.Stream;

/** A piece of a document. Every line that is not blank belongs to exactly one. */
public sealed interface Part {
  /** Where it begins, from 1. */
  int line();

  /** Text for a person as it is written, which may be a block of data or of sample output. */
  record Prose(int line, String text) implements Part {
    /** Whether it is fenced data. A directive of MyST, such as a warning, is none. */
    boolean isBlock() {
      String start = text.stripLeading();
      return (start.startsWith("```") || start.startsWith("~~~"))
          && (!start.startsWith("{", 3) || start.startsWith("{code", 3));
    }
  }

  /** Front matter or an HTML comment, which a reader of the rendered page does not see. */
  record Hidden(int line) implements Part {}

  /**
   * A block that somebody may be meant to run.
   *
   * @param language empty for a shell
   */
  record Code(int line, String language, List<String> lines) implements Part {
    boolean opensEditor() {
      List<ShellStatement> statements =
          language.isEmpty() ? ShellStatement.split(lines) : List.of();
      // In a block of nothing else, what looks like a comment follows the prompt of root.
      boolean asRoot =
          statements.stream().allMatch(one -> one.kind() == ShellStatement.Kind.COMMENT);
      return statements.stream()
          .filter(one -> asRoot || one.kind() != ShellStatement.Kind.COMMENT)
          .anyMatch(one -> TerminalCommands.opensEditor(one.text()));
    }
  }

  /**
   * A heading or a tab with everything under it, or the whole file at line 0.
   *
   * @param depth the level of a heading; deeper than any heading for a tab
   */
  record Section(int line, int depth, String title, List<Part> parts) implements Part {
    static final int TAB = 7;

    public List<Section> sections() {
      return parts.stream().filter(Section.class::isInstance).map(Section.class::cast).toList();
    }

    /** This section and all inside it, in the order of the document. */
    public Stream<Section> all() {
      return Stream.concat(Stream.of(this), sections().stream().flatMap(Section::all));
    }

    boolean hasCode() {
      return parts.stream().anyMatch(Code.class::isInstance);
    }

    /** Whether it has a block to run, or names a command in a sentence. */
    boolean hasCommands() {
      return hasCode() || prose().flatMap(Certainty::sureCommandsIn).findAny().isPresent();
    }

    Stream<String> prose() {
      return parts.stream().filter(Prose.class::isInstance).map(part -> ((Prose) part).text());
    }

    boolean isTab() {
      return depth >= TAB;
    }
  }
}
