package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import java.util.Optional;
import java.util.function.Function;

/** Gives each step that runs a block, and has no title of its own, the title of that block. */
final class BlockTitles extends Rewriting {
  /** The id of a block → its title, as plain text. */
  private final Function<String, Optional<String>> titles;

  BlockTitles(Function<String, Optional<String>> titles) {
    this.titles = titles;
  }

  RunbookDefinition in(RunbookDefinition definition) {
    return definition.with(cover(definition.cover()), body(definition));
  }

  @Override
  Optional<Step> own(Step step) {
    Step.Head head = step.head();
    if (!(step instanceof Step.Block block) || head.title().isPresent()) {
      return Optional.of(step);
    }
    Optional<Template> title =
        titles.apply(block.block()).map(text -> new Template(text.replace("${", "$${")));
    return Optional.of(
        block.copy(
            new Step.Head(head.name(), head.named(), title, head.when(), head.onFailure()),
            block.cover()));
  }
}
