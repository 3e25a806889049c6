package dev.tasuki.cli.author;

import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.importer.markdown.Part;
import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.cli.importer.markdown.SectionRoles;
import dev.tasuki.cli.importer.markdown.SectionRoles.Role;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks the author, in a terminal, what each section of a document is, and where it runs. */
record ImportQuestions(Terminal terminal, SectionRoles roles) {
  private static final List<Role> MENU =
      List.of(Role.ASK, Role.SEQUENCE, Role.CHOICE, Role.SEPARATE, Role.OMIT);

  void askAbout(Section root) {
    Section top = root.sections().size() == 1 ? root.sections().getFirst() : root;
    if (!top.sections().isEmpty()) {
      terminal.show(Text.of("cli.import.roles").in(terminal.language()) + "\n");
      askInside(top, "");
    }
    if (roles.runner().isEmpty()
        && root.all().flatMap(one -> one.parts().stream()).anyMatch(Part.Code.class::isInstance)) {
      terminal.show(Text.of("cli.import.where").in(terminal.language()) + "\n");
      answer("--runner: ", ImportCommand::isRunner)
          .filter(name -> !name.isEmpty())
          .ifPresent(roles::on);
    }
  }

  /** Returns false at the end of the input, which leaves the other sections as they are. */
  private boolean askInside(Section parent, String indent) {
    for (Section section : parent.sections()) {
      Optional<Role> role = ask(indent + TerminalText.line(section.title()) + " [1-5]: ");
      if (role.isEmpty()) {
        return false;
      }
      roles.set(section, role.get());
      if (role.get() != Role.OMIT && !askInside(section, indent + "  ")) {
        return false;
      }
    }
    return true;
  }

  private Optional<Role> ask(String question) {
    return answer(question, one -> one.matches("[1-5１-５]"))
        .map(one -> one.isEmpty() ? Role.ASK : MENU.get(Integer.parseInt(one) - 1));
  }

  /** Asks until the answer is valid or an empty line. */
  private Optional<String> answer(String question, Predicate<String> valid) {
    Optional<String> answer = terminal.ask().apply(question).map(String::strip);
    while (answer.filter(one -> !one.isEmpty() && !valid.test(one)).isPresent()) {
      answer = terminal.ask().apply(question).map(String::strip);
    }
    return answer;
  }
}
