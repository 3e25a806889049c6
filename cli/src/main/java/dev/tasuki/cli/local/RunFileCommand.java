package dev.tasuki.cli.local;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.run.GivenFiles;
import dev.tasuki.cli.run.WatchScreen;
import dev.tasuki.configuration.installation.UserFolder;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "run",
    description = {
      "Runs a runbook file on this machine, with your own credentials and without a server.",
      "After any interruption, the same command continues the run.",
      "A server's policy, locks, pauses and freezes do not apply to it."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the run has ended well",
      "1:the run has failed, or was refused, denied or aborted",
      "2:wrong usage",
      "3:Temporal is missing, or a required service cannot be reached",
      "4:the run waits for an approval or an answer",
      "70:an internal error of Tasuki"
    })
public final class RunFileCommand extends ConfiguredCommand {
  /** Each is set by some CI services. */
  private static final List<String> CI_VARIABLES =
      List.of("CI", "JENKINS_URL", "CODEBUILD_CI", "TF_BUILD", "TEAMCITY_VERSION");

  @Parameters(paramLabel = "FILE", description = "The runbook's file.")
  Path file = Path.of("");

  @Option(names = "-p", paramLabel = "NAME=VALUE", description = "A parameter. Repeatable.")
  Map<String, String> parameters = new LinkedHashMap<>();

  @Option(names = "--file", paramLabel = "NAME=PATH", description = GivenFiles.DESCRIPTION)
  Map<String, String> files = new LinkedHashMap<>();

  @Option(
      names = "--download",
      paramLabel = "FOLDER",
      description = "Where the files that scripts return are saved. Default: with the run.")
  Optional<Path> download = Optional.empty();

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "dry-run (default), diagnose or execute.")
  String mode = Mode.DRY_RUN.word();

  @Option(
      names = "--state",
      paramLabel = "FOLDER",
      description =
          "Where runs are kept. Default: TASUKI_STATE, then ~/.local/state/tasuki/runs. Required to execute in CI.")
  Optional<Path> state = Optional.empty();

  @Option(
      names = "--yes",
      description = "Does not ask before changes that have no gate. It approves no gate.")
  boolean yes;

  @Option(
      names = "--accept-changed",
      paramLabel = "NAME",
      split = ",",
      description =
          "Continues the run although these environment variables differ. The name \"project\" accepts another checkout, \"ssh-config\" an edited SSH configuration, and \"ssh:HOST\" a host that leads elsewhere.")
  List<String> accepted = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "With json, the result goes to standard output and all else to standard error.")
  Output output = Output.text;

  @Option(
      names = "--details",
      description = "Shows every step, and all inputs and ids of an approval request.")
  boolean details;

  @Mixin TargetOptions where = new TargetOptions();
  @Mixin ReplyOptions reply = new ReplyOptions();

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    Mode chosen = chosenMode();
    reply.check(this);
    Optional<Path> named = state.or(() -> terminal().variable("TASUKI_STATE").map(Path::of));
    if (chosen == Mode.EXECUTE && named.isEmpty() && isInCi()) {
      throw wrongUsage("local.state.needed");
    }
    new ChildJvm(terminal(), language()).installation().requireWhole();
    Invocation invocation =
        new Invocation(
            file.toAbsolutePath().normalize().toString(),
            file.normalize().toString(),
            chosen,
            new TreeMap<>(parameters),
            new TreeMap<>(files),
            where.named(),
            named.map(Path::toString));
    Terminal screen = output == Output.json ? terminal().printingToErr() : terminal();
    RunReport report =
        new RunReport(WatchScreen.of(screen, output == Output.text, details), terminal(), output);
    RunFolders folder =
        new RunFolders(
            named.orElseGet(() -> UserFolder.STATE.in(terminal().environment()).resolve("runs")),
            this);
    try {
      return run(invocation, folder, report);
    } catch (IOException e) {
      throw new CliException(
          ExitCode.NO,
          text(
              "local.state.unusable",
              folder.path(),
              CauseText.ofFile(e),
              String.valueOf(e.getMessage())),
          e);
    }
  }

  private ExitCode run(Invocation invocation, RunFolders state, RunReport report)
      throws IOException, InterruptedException {
    // A run that changes nothing is worth continuing only to answer it.
    boolean continues = invocation.executes() || reply.isGiven();
    TypedProject project = new TypedProject(this, invocation);
    Optional<RunFolder> unfinished = state.takeUnfinished(project, continues);
    if (unfinished.isEmpty() && reply.isGiven()) {
      FinishedRun finished =
          state
              .lastFinished(project)
              .orElseThrow(
                  () -> new CliException(ExitCode.NO, text("local.nothing-waits", state.path())));
      report.alreadyEnded(finished);
      return finished.hasFulfilled(reply) ? ExitCode.DONE : ExitCode.NO;
    }
    try (RunFolder folder = unfinished.isPresent() ? unfinished.get() : state.create();
        LocalServices services = new LocalServices(this, folder)) {
      SavedRun run =
          unfinished.isPresent()
              ? new Continuation(this, report, folder, services).of(project)
              : new FirstStart(this, report, folder, services).of(project, state);
      try (var _ = report.onInterruption(run)) {
        Attendant attendant = new Attendant(this, report, services, folder);
        Attendant.Stop stop = attendant.attend(services.runId(run));
        boolean saved =
            !stop.waiting().isEmpty()
                || new ReturnedFiles(this, report.screen(), services.api())
                    .save(
                        stop.runs(), Optional.of(folder.path()).filter(_ -> invocation.executes()));
        ExitCode code = report.stopped(folder, run, stop);
        return saved ? code : ExitCode.NO;
      }
    }
  }

  private Mode chosenMode() {
    return Stream.of(Mode.values())
        .filter(one -> one.word().equals(mode))
        .findFirst()
        .orElseThrow(() -> wrongUsage("cli.start.mode", mode));
  }

  boolean isInCi() {
    return CI_VARIABLES.stream()
        .flatMap(name -> terminal().variable(name).stream())
        .anyMatch(value -> !value.matches("(?i)false|0"));
  }
}
