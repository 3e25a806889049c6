package dev.tasuki.cli;

import dev.tasuki.message.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;

/** The commands of {@code tasuki} by reader, in the order of its help. Add a new command here. */
enum HelpSection {
  ON_CALL(
      RunbooksCommand.class,
      DescribeCommand.class,
      PlanCommand.class,
      StartCommand.class,
      RunsCommand.class,
      ShowCommand.class,
      ApproveCommand.class,
      DenyCommand.class,
      AnswerCommand.class,
      RetryCommand.class,
      SkipCommand.class,
      DoneCommand.class,
      UndoCommand.class,
      AbortCommand.class,
      PassCommand.class,
      PauseCommand.class,
      ResumeCommand.class,
      IncidentGroup.class,
      AlertsCommand.class,
      BreakersCommand.class,
      LocksCommand.class,
      FreezesCommand.class,
      LoginCommand.class),
  AUTHOR(
      NewCommand.class,
      ImportCommand.class,
      CheckCommand.class,
      TestCommand.class,
      FmtCommand.class,
      DiffCommand.class,
      OperationsCommand.class,
      BundleCommand.class),
  OPERATOR(
      DemoCommand.class,
      UpCommand.class,
      WorkerCommand.class,
      StarterCommand.class,
      SetupCommand.class,
      DoctorCommand.class,
      KeysCommand.class,
      TokenCommand.class,
      SlackCommand.class,
      PermissionsCommand.class,
      SchedulesCommand.class,
      DrillGroup.class,
      ToolsCommand.class,
      CompletionCommand.class),
  AUDITOR(AuditCommand.class, EvidenceCommand.class, ReviewCommand.class);

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Class<?>> commands;

  HelpSection(Class<?>... commands) {
    this.commands = List.of(commands);
  }

  static List<Class<?>> allCommands() {
    return Stream.of(values()).flatMap(section -> section.commands.stream()).toList();
  }

  static String nameOf(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  static String render(Help help, Messages messages) {
    StringBuilder text = new StringBuilder();
    for (HelpSection section : values()) {
      Map<String, Help> listed = new LinkedHashMap<>();
      section.commands.stream()
          .map(HelpSection::nameOf)
          .forEach(name -> listed.put(name, help.subcommands().get(name)));
      text.append(help.createHeading("%n%s%n", messages.text("section." + section)));
      text.append(help.commandList(listed));
    }
    return text.toString();
  }
}
