package dev.tasuki.cli.admin;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.settings.SettingsFile;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.protocol.doctor.CheckupReport;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.time.ProgressLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "doctor",
    description = {
      "Checks an installation and says how to fix each problem.",
      "It checks everything that tasuki.yml names, and changes no target."
    })
public final class DoctorCommand extends ConfiguredCommand {
  private static final String HEAP = "256m";
  private static final int MOST_PENDING = 6;

  @Option(
      names = "--only",
      paramLabel = "worker|starter",
      description = "Checks only this program, if the other one runs on a different host.")
  Optional<Side> only = Optional.empty();

  @Option(names = "--json", description = "Prints JSON.")
  boolean json;

  private boolean crashed;

  /** In small letters, as it is typed. */
  enum Side {
    worker(Program.WORKER_DOCTOR),
    starter(Program.STARTER_DOCTOR);

    private final Program program;

    Side(Program program) {
      this.program = program;
    }
  }

  /** The machine-readable output. */
  private record Answer(boolean well, List<Diagnosis> checks) {}

  @Override
  public ExitCode execute() throws IOException {
    Path file = file();
    TasukiConfiguration configuration = terminal().configuration(file);
    List<Diagnosis> found = merged(look(file).values());
    new TokenCheckup(terminal(), file, configuration).look().ifPresent(found::add);
    boolean well = found.stream().noneMatch(Diagnosis::wrong);
    terminal()
        .print(
            json
                ? Json.write(new Answer(well, found)) + "\n"
                : new DoctorText(language()).write(file, found));
    if (!well && !json && Files.readString(file).startsWith(SettingsFile.GENERATED)) {
      terminal().print(text("cli.doctor.generated") + "\n");
    }
    if (crashed) {
      return ExitCode.INTERNAL_ERROR;
    }
    return well ? ExitCode.DONE : ExitCode.NO;
  }

  /**
   * Both programs look at some parts, a moment apart. What both found is told once, and what one of
   * them has checked is not also called unchecked.
   */
  static List<Diagnosis> merged(Collection<List<Diagnosis>> reports) {
    List<Diagnosis> found = new ArrayList<>();
    for (List<Diagnosis> report : reports) {
      List<Diagnosis> before = List.copyOf(found);
      for (Diagnosis one : report) {
        boolean checkedByOther =
            !isChecked(one.part(), report)
                && reports.stream().anyMatch(other -> isChecked(one.part(), other));
        if (!checkedByOther && before.stream().noneMatch(other -> same(one, other))) {
          found.add(one);
        }
      }
    }
    return found;
  }

  private static boolean isChecked(String part, List<Diagnosis> report) {
    return report.stream()
        .anyMatch(one -> one.part().equals(part) && one.condition() != Condition.LEFT_OUT);
  }

  private static boolean same(Diagnosis one, Diagnosis other) {
    return one.part().equals(other.part()) && one.condition() == other.condition();
  }

  private Map<Side, List<Diagnosis>> look(Path file) throws IOException {
    ChildJvm rooms = new ChildJvm(terminal(), language());
    Path folder = Files.createTempDirectory("tasuki-doctor");
    Map<Side, Process> processes = new EnumMap<>(Side.class);
    Map<Side, List<Diagnosis>> found = new EnumMap<>(Side.class);
    try {
      for (Side side : Side.values()) {
        if (only.isEmpty() || only.get() == side) {
          List<String> arguments =
              new ArrayList<>(List.of(file.toString(), folder.resolve(side.name()).toString()));
          only.filter(Side.worker::equals).ifPresent(_ -> arguments.add("--only"));
          processes.put(side, rooms.work(side.program, HEAP, arguments));
        } else {
          found.put(
              side, List.of(Diagnosis.leftOut(side.name(), text("cli.doctor.only", side.name()))));
        }
      }
      try (ProgressLines _ =
          new ProgressLines(seconds -> showProgress(seconds, processes, folder))) {
        processes.forEach((side, process) ->
            found.put(side, report(side, rooms.await(process), folder.resolve(side.name()))));
      }
    } finally {
      for (Side side : Side.values()) {
        CheckupReport.delete(folder.resolve(side.name()));
      }
      Files.delete(folder);
    }
    return found;
  }

  /**
   * Progress is not shown with JSON output, because the reading program may have merged stdout and
   * stderr.
   */
  private void showProgress(long seconds, Map<Side, Process> processes, Path folder) {
    Set<String> pending = new LinkedHashSet<>();
    processes.forEach((side, process) -> {
      if (process.isAlive()) {
        List<String> parts = CheckupReport.pending(folder.resolve(side.name()));
        pending.addAll(parts.isEmpty() ? List.of(side.name()) : parts);
      }
    });
    if (!json && !pending.isEmpty()) {
      Text parts = ShortList.inWords(List.copyOf(pending), MOST_PENDING);
      terminal().complain(text("cli.doctor.progress", seconds, parts));
    }
  }

  private List<Diagnosis> report(Side side, int code, Path report) {
    crashed |= ExitCode.ofChild(code) == ExitCode.INTERNAL_ERROR;
    try {
      if (code == 0) {
        return CheckupReport.read(report).diagnoses();
      }
    } catch (IOException e) {
      throw new CliException(ExitCode.CANNOT_REACH, text("cli.doctor.unread", report), e);
    }
    return List.of(
        new Diagnosis(
            side.name(),
            Condition.BROKEN,
            text("cli.doctor.ended", side.name(), code),
            Optional.empty()));
  }
}
