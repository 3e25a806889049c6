package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.PhraseTexts;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Puts the tables of words of the Japanese files into the values of {@code set}, {@code keep} and
 * {@code outputs}. It does so whatever the language of the run, which may write to readers of both.
 */
public final class Words {
  /** The id of a file and one of its phrases → the Japanese. */
  private final BinaryOperator<String> japanese;

  Words(BinaryOperator<String> japanese) {
    this.japanese = japanese;
  }

  /** The phrases of a definition; those of blocks that were copied in are the blocks' own. */
  static SortedSet<String> phrases(RunbookDefinition definition) {
    SortedSet<String> found = new TreeSet<>();
    var _ =
        new Words(
                (id, phrase) -> {
                  if (id.equals(definition.id())) {
                    found.add(phrase);
                  }
                  return phrase;
                })
            .in(definition);
    return found;
  }

  public RunbookDefinition in(RunbookDefinition d) {
    OfFile file = new OfFile(d.id());
    return new RunbookDefinition(
        d.id(),
        d.title(),
        d.category(),
        d.owner(),
        d.summary(),
        d.draft(),
        d.symptoms(),
        d.target(),
        d.maxDuration(),
        d.parameters(),
        d.triggers(),
        file.cover(d.cover()),
        d.premise(),
        d.temporary(),
        file.values(d.outputs()),
        file.body(d));
  }

  public GuardDefinition in(GuardDefinition guard) {
    return new GuardDefinition(
        guard.id(), guard.title(), guard.parameters(), new OfFile(guard.id()).list(guard.steps()));
  }

  private final class OfFile extends Rewriting {
    private final String id;

    OfFile(String id) {
      this.id = id;
    }

    SortedMap<String, Expression> values(SortedMap<String, Expression> written) {
      SortedMap<String, Expression> all = new TreeMap<>(written);
      all.replaceAll((_, value) ->
          new Expression(PhraseTexts.expanded(value.text(), phrase -> japanese.apply(id, phrase))));
      return all;
    }

    @Override
    List<Step> inBlock(Step.Block block) {
      return new OfFile(block.block()).list(block.steps());
    }

    @Override
    Optional<Step> own(Step step) {
      return Optional.of(
          switch (step) {
            case Step.Set set -> new Step.Set(set.head(), values(set.values()));
            case Step.Action a -> new ActionBuilder(a).keep(values(a.keep())).build();
            case Step.Block b ->
                new Step.Block(
                    b.head(),
                    b.block(),
                    b.with(),
                    b.parameters(),
                    b.steps(),
                    new OfFile(b.block()).values(b.outputs()),
                    b.cover());
            case Step.Leaf _, Step.Composite _ -> step;
          });
    }
  }
}
