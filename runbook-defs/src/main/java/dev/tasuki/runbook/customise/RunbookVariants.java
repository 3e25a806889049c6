package dev.tasuki.runbook.customise;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.configuration.customise.RunbookSettings.Narrowed;
import dev.tasuki.configuration.customise.RunbookSettings.OwnStep;
import dev.tasuki.runbook.check.Adjustment;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.parse.DefaultRegion;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Makes the variants of one runbook: one for all targets, and one for each narrower scope. */
final class RunbookVariants {
  private final RunbookSettings settings;
  private final String id;
  private final FilesChecker.Checked plain;
  private final NeededFiles files;
  private final TasukiConfiguration configuration;
  private final Problems problems;

  RunbookVariants(
      RunbookSettings settings,
      FilesChecker.Checked plain,
      NeededFiles files,
      TasukiConfiguration configuration,
      Problems problems) {
    this.settings = settings;
    this.id = settings.runbook().text();
    this.plain = plain;
    this.files = files;
    this.configuration = configuration;
    this.problems = problems;
  }

  /** The one for all targets comes first. They are of no use if an error was reported. */
  List<CheckedRunbook> of(CheckedRunbook runbook) {
    settings.steps().forEach(this::checkBlock);
    // The region is filled in first, so the steps that a team adds keep the one that they name.
    Mapping written =
        new DefaultRegion(plain.files().stream().flatMap(List::stream).toList(), plain.catalogue())
            .filled(files.runbook(id));
    Mapping root = new OwnSteps(runbook.pin(), problems).into(written, settings.steps());
    // The team's blocks may bring limits of their own.
    CheckedRunbook withSteps =
        settings.steps().isEmpty() || problems.hasErrors()
            ? runbook
            : check(root, new Adjustment(id, _ -> root, Map.of())).orElse(runbook);
    List<List<Layer>> stacks = stacks(runbook.definition().target());
    List<RunbookEdit> edits =
        stacks.stream()
            .map(layers -> new RunbookEdit(withSteps, root, settings, layers, problems))
            .toList();
    List<CheckedRunbook> variants = new ArrayList<>();
    for (int i = 0; i < edits.size(); i++) {
      RunbookEdit edit = edits.get(i);
      SettingScope scope = stacks.get(i).getLast().scope();
      check(root, edit.adjustment())
          .ifPresent(checked -> variants.add(checked.customised(scope, edit.applied())));
    }
    return variants;
  }

  private void checkBlock(OwnStep own) {
    Set<String> blocks = files.ids(FileKind.BLOCK);
    String name = own.block().text();
    if (!blocks.contains(name)) {
      problems.error(
          RunbookError.FILE_UNKNOWN,
          own.block().place(),
          Text.of("block.unknown", name),
          NearestName.of(name, blocks)
              .map(NearestName::proposal)
              .orElse(Text.of("block.unknown.hint")));
    }
  }

  /** Checks the variant, and reports only the problems that the settings introduce. */
  private Optional<CheckedRunbook> check(Mapping root, Adjustment adjustment) {
    FilesChecker.Checked checked = plain.again(files.of(root), adjustment);
    checked.problems().stream()
        .filter(problem -> !plain.problems().contains(problem))
        // The runbook's translation cannot know the titles of the team's steps.
        .filter(problem -> problem.code() != RunbookError.TEXT_MISSING)
        .filter(problem -> !repeatsUnknownBlock(problem))
        .forEach(problems::add);
    Optional<CheckedRunbook> found = Optional.ofNullable(checked.runbooks().get(id));
    if (found.isEmpty() && !problems.hasErrors()) {
      problems.error(
          RunbookError.FILE_NOT_SOUND, settings.runbook().place(), Text.of("settings.unsound", id));
    }
    return found;
  }

  private boolean repeatsUnknownBlock(Problem problem) {
    return problem.code() == RunbookError.FILE_UNKNOWN
        && settings.steps().stream().anyMatch(own -> own.block().place().equals(problem.place()));
  }

  /** For each variant, the layers that hold for it, the widest first. */
  private List<List<Layer>> stacks(TargetKind kind) {
    Layer all = new Layer(SettingScope.ALL, settings.everywhere());
    List<List<Layer>> stacks = new ArrayList<>(List.of(List.of(all)));
    List<Layer> environments =
        settings.environments().stream()
            .filter(one -> !refusedWithoutTarget(kind, one))
            .map(one -> new Layer(SettingScope.environment(one.name().text()), one.values()))
            .toList();
    environments.forEach(layer -> stacks.add(List.of(all, layer)));
    for (Narrowed one : settings.targets()) {
      target(kind, one)
          .map(target -> SettingScope.environment(target.environment()))
          .ifPresent(around ->
              stacks.add(
                  Stream.of(
                          Stream.of(all),
                          environments.stream().filter(layer -> layer.scope().equals(around)),
                          Stream.of(
                              new Layer(SettingScope.target(one.name().text()), one.values())))
                      .flatMap(layers -> layers)
                      .toList()));
    }
    return stacks;
  }

  private boolean refusedWithoutTarget(TargetKind kind, Narrowed one) {
    if (kind == TargetKind.NONE) {
      problems.error(
          RunbookError.KEY_MISPLACED,
          one.name().place(),
          Text.of("settings.no-target", id),
          Text.of("settings.no-target.hint"));
    }
    return kind == TargetKind.NONE;
  }

  private Optional<Target> target(TargetKind kind, Narrowed one) {
    if (refusedWithoutTarget(kind, one)) {
      return Optional.empty();
    }
    Optional<Target> found =
        new TargetLookup(configuration)
            .all().stream()
                .filter(it -> it.name().equals(one.name().text()) && it.kind().equals(kind.word()))
                .findFirst();
    if (found.isEmpty()) {
      problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          one.name().place(),
          Text.of("settings.wrong-target-kind", id, kind.word(), one.name().text()));
    }
    return found;
  }
}
