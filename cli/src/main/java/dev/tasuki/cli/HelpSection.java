package dev.tasuki.cli;

import dev.tasuki.cli.admin.DemoCommand;
import dev.tasuki.cli.admin.DoctorCommand;
import dev.tasuki.cli.admin.KeysCommand;
import dev.tasuki.cli.admin.PermissionsCommand;
import dev.tasuki.cli.admin.ReloadCommand;
import dev.tasuki.cli.admin.SchedulesCommand;
import dev.tasuki.cli.admin.SetupCommand;
import dev.tasuki.cli.admin.SlackCommand;
import dev.tasuki.cli.admin.StarterCommand;
import dev.tasuki.cli.admin.TokenCommand;
import dev.tasuki.cli.admin.ToolsCommand;
import dev.tasuki.cli.admin.UpCommand;
import dev.tasuki.cli.admin.WorkerCommand;
import dev.tasuki.cli.audit.AuditCommand;
import dev.tasuki.cli.audit.EvidenceCommand;
import dev.tasuki.cli.author.ActionsCommand;
import dev.tasuki.cli.author.AlertsCommand;
import dev.tasuki.cli.author.BundleCommand;
import dev.tasuki.cli.author.CheckCommand;
import dev.tasuki.cli.author.DescribeCommand;
import dev.tasuki.cli.author.DiffCommand;
import dev.tasuki.cli.author.FmtCommand;
import dev.tasuki.cli.author.ImportCommand;
import dev.tasuki.cli.author.NewCommand;
import dev.tasuki.cli.author.OperationsCommand;
import dev.tasuki.cli.author.RunbooksCommand;
import dev.tasuki.cli.author.SchemaCommand;
import dev.tasuki.cli.author.TestCommand;
import dev.tasuki.cli.incident.DrillGroup;
import dev.tasuki.cli.incident.IncidentGroup;
import dev.tasuki.cli.install.AllInOneCommand;
import dev.tasuki.cli.install.AllowCommand;
import dev.tasuki.cli.install.InitCommand;
import dev.tasuki.cli.local.RunFileCommand;
import dev.tasuki.cli.oncall.OnCallCommand;
import dev.tasuki.cli.pause.BreakersCommand;
import dev.tasuki.cli.pause.FreezesCommand;
import dev.tasuki.cli.pause.PauseCommand;
import dev.tasuki.cli.pause.ResumeCommand;
import dev.tasuki.cli.plugin.SdkCommand;
import dev.tasuki.cli.run.AbortCommand;
import dev.tasuki.cli.run.AcceptCommand;
import dev.tasuki.cli.run.AnswerCommand;
import dev.tasuki.cli.run.ApproveCommand;
import dev.tasuki.cli.run.CloseCommand;
import dev.tasuki.cli.run.DelayedCommand;
import dev.tasuki.cli.run.DenyCommand;
import dev.tasuki.cli.run.DiagnoseCommand;
import dev.tasuki.cli.run.DoCommand;
import dev.tasuki.cli.run.DoneCommand;
import dev.tasuki.cli.run.EndNowCommand;
import dev.tasuki.cli.run.ExtendCommand;
import dev.tasuki.cli.run.FailuresCommand;
import dev.tasuki.cli.run.FixCommand;
import dev.tasuki.cli.run.LocksCommand;
import dev.tasuki.cli.run.LogsCommand;
import dev.tasuki.cli.run.McpCommand;
import dev.tasuki.cli.run.PassCommand;
import dev.tasuki.cli.run.PlanCommand;
import dev.tasuki.cli.run.RerunCommand;
import dev.tasuki.cli.run.RerunFailedCommand;
import dev.tasuki.cli.run.RetryCommand;
import dev.tasuki.cli.run.RetryFailedCommand;
import dev.tasuki.cli.run.ReviewCommand;
import dev.tasuki.cli.run.RunsCommand;
import dev.tasuki.cli.run.ShowCommand;
import dev.tasuki.cli.run.SkipCommand;
import dev.tasuki.cli.run.SkipItemCommand;
import dev.tasuki.cli.run.StartCommand;
import dev.tasuki.cli.run.TemporaryCommand;
import dev.tasuki.cli.run.UndoCommand;
import dev.tasuki.cli.standing.StandingCommand;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;

/** The commands of {@code tasuki} by reader, in the order of its help. Add a new command here. */
public enum HelpSection {
  ON_CALL(
      FailuresCommand.class,
      FixCommand.class,
      DiagnoseCommand.class,
      RunbooksCommand.class,
      DescribeCommand.class,
      PlanCommand.class,
      StartCommand.class,
      DoCommand.class,
      RerunCommand.class,
      DelayedCommand.class,
      RunsCommand.class,
      ShowCommand.class,
      LogsCommand.class,
      ApproveCommand.class,
      DenyCommand.class,
      AnswerCommand.class,
      RetryCommand.class,
      SkipCommand.class,
      RetryFailedCommand.class,
      SkipItemCommand.class,
      RerunFailedCommand.class,
      DoneCommand.class,
      UndoCommand.class,
      CloseCommand.class,
      ExtendCommand.class,
      EndNowCommand.class,
      AbortCommand.class,
      PassCommand.class,
      AcceptCommand.class,
      PauseCommand.class,
      ResumeCommand.class,
      IncidentGroup.class,
      AlertsCommand.class,
      BreakersCommand.class,
      StandingCommand.class,
      LocksCommand.class,
      TemporaryCommand.class,
      FreezesCommand.class,
      OnCallCommand.class,
      LoginCommand.class,
      OpenCommand.class),
  AUTHOR(
      NewCommand.class,
      ImportCommand.class,
      CheckCommand.class,
      TestCommand.class,
      RunFileCommand.class,
      FmtCommand.class,
      DiffCommand.class,
      ActionsCommand.class,
      OperationsCommand.class,
      SchemaCommand.class,
      BundleCommand.class,
      SdkCommand.class),
  OPERATOR(
      InitCommand.class,
      AllInOneCommand.class,
      AllowCommand.class,
      ReloadCommand.class,
      DemoCommand.class,
      UpCommand.class,
      WorkerCommand.class,
      StarterCommand.class,
      SetupCommand.class,
      DoctorCommand.class,
      KeysCommand.class,
      TokenCommand.class,
      SlackCommand.class,
      McpCommand.class,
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

  public static List<Class<?>> allCommands() {
    return Stream.of(values()).flatMap(section -> section.commands.stream()).toList();
  }

  static String nameOf(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  List<String> names() {
    return commands.stream().map(HelpSection::nameOf).toList();
  }

  static String render(Help help, Locale language) {
    StringBuilder text = new StringBuilder();
    for (HelpSection section : values()) {
      Map<String, Help> listed = new LinkedHashMap<>();
      section.names().forEach(name -> listed.put(name, help.subcommands().get(name)));
      text.append(help.createHeading("%n%s%n", Text.of("cli.section." + section).in(language)));
      text.append(help.commandList(listed));
    }
    return text.toString();
  }
}
