package dev.tasuki.cli.author;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.cli.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "actions", description = "Lists the actions that runbooks can call, or shows one.")
public final class ActionsCommand extends LibraryCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "ACTION",
      description = "Such as kubernetes.scale. Part of a name lists all matches.")
  String name = "";

  @Option(names = "--own", description = "Lists only the actions of your plug-ins and workflows.")
  boolean own;

  @Override
  public ExitCode execute() {
    reportUnusableActions();
    List<ActionContract<?, ?>> matching =
        catalogue().all().stream().filter(contract -> contract.name().contains(name)).toList();
    ActionText text = new ActionText(this);
    if (matching.isEmpty() || catalogue().find(name).isPresent()) {
      terminal().print(text.described(name));
    } else {
      terminal()
          .print(
              text.listed(matching.stream().filter(contract -> !own || isOwn(contract)).toList()));
    }
    return ExitCode.DONE;
  }

  private static boolean isOwn(ActionContract<?, ?> contract) {
    return DeclaredAction.of(contract)
        .filter(action -> !(action.origin() instanceof ActionOrigin.Bundled))
        .isPresent();
  }
}
