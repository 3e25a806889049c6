package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import java.io.File;
import java.util.Comparator;
import java.util.Optional;

/** Says why a catalogue may lack an action: a broken plug-in, a typo, or no configuration. */
public final class UnknownActions {
  private UnknownActions() {}

  /** Says that there is no such action, and gives the {@link #hint}. */
  public static Text explained(String name, Catalogue catalogue) {
    return Text.of("action.unknown", name).then(hint(name, catalogue));
  }

  public static Text hint(String name, Catalogue catalogue) {
    Catalogue.Refused refused = catalogue.refused();
    Problem certain = refused.byAction().get(name);
    if (certain != null) {
      return Text.of("action.unusable", certain.place().file(), withHint(certain));
    }

    // Nobody knows the actions of a jar that cannot be opened, so its name is the best guess.
    String plugin = name.split("\\.", 2)[0];
    Optional<Text> broken =
        refused.problems().stream()
            .filter(problem -> !refused.byAction().containsValue(problem))
            .max(Comparator.comparing(problem -> mentions(problem, plugin)))
            .map(problem ->
                Text.of("action.perhaps-unusable", problem.place().file(), withHint(problem)));
    Text elsewhere =
        broken
            .or(() -> refused.folder().map(folder -> Text.of("action.in-no-jar", folder)))
            .orElseGet(() -> Text.of("action.unknown.hint"));

    Optional<String> near =
        NearestName.of(name, catalogue.all().stream().map(ActionContract::name).toList());
    if (near.isEmpty()) {
      return elsewhere;
    }
    Text proposal = NearestName.proposal(near.get());
    return near.get().startsWith(plugin + ".")
        ? proposal
        : Text.of("action.unknown.near", proposal, elsewhere);
  }

  /** The problem of a plug-in and its hint, which are whole sentences. */
  public static Text withHint(Problem problem) {
    return problem
        .hintText()
        .map(hint -> Text.of("action.problem-and-hint", problem.text(), hint))
        .orElse(problem.text());
  }

  private static boolean mentions(Problem problem, String plugin) {
    return new File(problem.place().file()).getName().contains(plugin);
  }
}
