package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A way on for a held step. */
abstract class HeldStepCommand extends OneRunCommand {

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "STEP",
      description = "Path of the held step, or its loop item. Optional if only one is held.")
  @Nullable String step;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the run.")
  String reason = "";

  abstract WayOn wayOn();

  @Override
  public ExitCode execute() {
    checkReason(UserCommand.of(wayOn()), reason);
    Api api = api();
    RunPage page = pageWithStep(api);
    return send(api, page.view().id(), request(page));
  }

  /** The named step may be in a loop item that the usual page leaves out. */
  final RunPage pageWithStep(Api api) {
    RunPage page = page(api);
    return step == null || page.view().leftOut().isEmpty()
        ? page
        : page(api, ItemSelection.of(step));
  }

  CommandRequest request(RunPage page) {
    HeldStep held = held(page);
    return request(held.path(), held.revision(), proof(held));
  }

  final CommandRequest request(String path, int revision, String proof) {
    return new CommandRequest(
        path, revision, wayOn(), false, reason, UUID.randomUUID().toString(), fields(), proof);
  }

  /** What is filled in. */
  SortedMap<String, Object> fields() {
    return new TreeMap<>();
  }

  /** Where it can be seen; empty for nothing. */
  String proof(HeldStep held) {
    return "";
  }

  HeldStep held(RunPage page) {
    List<HeldStep> all = page.view().open().held();
    if (step != null) {
      String wanted = step;
      List<HeldStep> inside = inItem(page.view(), wanted);
      return all.stream()
          .filter(held -> held.path().equals(wanted))
          .findFirst()
          .or(() -> inside.size() == 1 ? Optional.of(inside.getFirst()) : Optional.empty())
          .orElseThrow(
              () -> new CliException(ExitCode.NO, text("cli.held.not", wanted, names(all))));
    }
    if (page.view().leftOut().filter(it -> it.held() > 0).isPresent()) {
      throw wrongUsage("cli.held.many-items", page.view().id());
    }
    if (all.size() == 1) {
      return all.getFirst();
    }
    throw all.isEmpty()
        ? new CliException(ExitCode.NO, text("cli.held.none", page.view().state().word()))
        : wrongUsage("cli.held.many", names(all));
  }

  /** The held steps of the loop item with this name or path. */
  static List<HeldStep> inItem(RunView run, String item) {
    return run.open().held().stream()
        .filter(held ->
            run.steps().stream()
                .anyMatch(it -> it.isItem(item) && held.path().startsWith(it.path() + "/")))
        .toList();
  }

  private static String names(List<HeldStep> all) {
    return all.isEmpty() ? "-" : String.join(", ", all.stream().map(HeldStep::path).toList());
  }

  final ExitCode send(Api api, String id, CommandRequest request) {
    return order(api, "runs/" + Api.encoded(id) + "/commands", request);
  }
}
