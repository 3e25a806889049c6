package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.definition.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The texts that users read of runbooks, blocks and guards, each under its key: {@code title},
 * {@code temporary}, {@code parameters.NAME}, and of steps {@code STEP.title}, {@code STEP.gate},
 * {@code STEP.text}, {@code STEP.fields.NAME}, {@code STEP.checklist.0}, {@code STEP.cases.0},
 * {@code STEP.message}, {@code STEP.status}, {@code STEP.give-up}, {@code STEP.evidence}, {@code
 * STEP.undo} and {@code STEP.fix}, and of a finding {@code STEP.harm}, {@code STEP.cause}, {@code
 * STEP.evidence.0} and {@code STEP.advice}. What has no translation stays as it is.
 */
public final class Translation {
  private final String language;
  private final Function<String, SortedMap<String, String>> texts;

  /**
   * A translation.
   *
   * @param texts of a runbook, block or guard, by its id; empty where there are none
   */
  public Translation(String language, Function<String, SortedMap<String, String>> texts) {
    this.language = language;
    this.texts = texts;
  }

  /** The texts of a definition, by key; those of blocks that were copied in are the blocks' own. */
  public static SortedMap<String, String> texts(RunbookDefinition definition) {
    SortedMap<String, String> found = new TreeMap<>();
    BinaryOperator<String> collect =
        (key, text) -> {
          found.put(key, text);
          return text;
        };
    new Texts("en", collect, _ -> untouched()).definition(definition);
    return found;
  }

  public RunbookDefinition of(RunbookDefinition definition) {
    return translating(definition.id()).definition(definition);
  }

  public GuardDefinition of(GuardDefinition guard) {
    Texts translating = translating(guard.id());
    return new GuardDefinition(
        guard.id(),
        translating.text("title", guard.title()),
        guard.parameters(),
        translating.list(guard.steps()));
  }

  private Texts translating(String id) {
    Map<String, String> own = texts.apply(id);
    return new Texts(own.isEmpty() ? "en" : language, own::getOrDefault, this::translating);
  }

  private static Texts untouched() {
    return new Texts("en", (_, text) -> text, _ -> untouched());
  }

  /** Goes over all texts of one file. */
  private static final class Texts extends Rewriting {
    private final String language;

    /** Key and text → what becomes of the text. */
    private final BinaryOperator<String> replace;

    /** For the steps of a block that was copied in, by its id. */
    private final Function<String, Texts> ofBlock;

    Texts(String language, BinaryOperator<String> replace, Function<String, Texts> ofBlock) {
      this.language = language;
      this.replace = replace;
      this.ofBlock = ofBlock;
    }

    String text(String key, String text) {
      return replace.apply(key, text);
    }

    RunbookDefinition definition(RunbookDefinition d) {

      return new RunbookDefinition(
          d.id(),
          text("title", d.title()),
          d.category(),
          d.owner(),
          d.summary().map(summary -> text("summary", summary)),
          d.draft(),
          IntStream.range(0, d.symptoms().size())
              .mapToObj(i -> text("symptoms." + (i + 1), d.symptoms().get(i)))
              .toList(),
          d.target(),
          d.maxDuration(),
          d.parameters().stream()
              .map(parameter -> described(parameter, "parameters." + parameter.name()))
              .toList(),
          d.triggers(),
          cover(d.cover()),
          d.premise(),
          template("temporary", d.temporary()),
          d.outputs(),
          body(d));
    }

    private Parameter described(Parameter p, String key) {
      return p.withDescription(p.description().map(text -> text(key, text)));
    }

    private Template template(String key, Template template) {
      return new Template(text(key, template.text()));
    }

    private Optional<Template> template(String key, Optional<Template> template) {
      return template.map(written -> template(key, written));
    }

    private Step.Head head(Step.Head head) {
      return new Step.Head(
          head.name(),
          head.named(),
          template(head.name() + ".title", head.title()),
          head.when(),
          head.onFailure());
    }

    private Cover cover(String name, Cover cover) {
      return cover
          .gate()
          .map(g ->
              new Gate(
                  template(name + ".gate", g.ask()),
                  g.approvers(),
                  g.expires(),
                  g.onDenied(),
                  g.limit().map(it -> limit(name, it))))
          .map(cover::with)
          .orElse(cover);
    }

    @Override
    List<Step> inBlock(Step.Block block) {
      return ofBlock.apply(block.block()).list(block.steps());
    }

    @Override
    Optional<Step> own(Step step) {
      String name = step.name();
      Step.Head head = head(step.head());
      Step now = step.copy(head, cover(name, step.cover()));
      return Optional.of(
          switch (now) {
            case Step.Action a ->
                new ActionBuilder(a)
                    .until(a.until().map(until -> until(name, until)))
                    .evidence(template(name + ".evidence", a.evidence()))
                    .undo(a.undo().map(undo -> undo(name, undo)))
                    .build();
            case Step.Choose c -> c.withCases(cases(name, c.cases()), c.otherwise());
            case Step.Ask ask -> ask(head, ask);
            case Step.Assert a ->
                new Step.Assert(head, a.condition(), template(name + ".message", a.message()));
            case Step.Finish finish -> finish(head, finish);
            case Step.Leaf _, Step.Composite _, Step.Block _ -> now;
          });
    }

    private Step finish(Step.Head head, Step.Finish f) {
      String name = head.name();
      boolean onlyFinding = f.finding().isPresent() && f.message().text().isEmpty();
      return new Step.Finish(
          head,
          f.outcome(),
          onlyFinding ? f.message() : template(name + ".message", f.message()),
          f.next(),
          f.with(),
          f.verified(),
          template(name + ".fix", f.fix()),
          f.finding().map(finding -> finding(name, finding)),
          f.offer());
    }

    private FinishFinding finding(String name, FinishFinding finding) {
      return switch (finding) {
        case FinishFinding.OfDiagnoses _ -> new FinishFinding.OfDiagnoses(language);
        case FinishFinding.Stated it ->
            new FinishFinding.Stated(
                language,
                it.object(),
                template(name + ".harm", it.harm()),
                template(name + ".cause", it.cause()),
                IntStream.range(0, it.evidence().size())
                    .mapToObj(i -> template(name + ".evidence." + i, it.evidence().get(i)))
                    .toList(),
                template(name + ".advice", it.advice()),
                it.before(),
                it.after());
      };
    }

    private Until until(String name, Until until) {
      return until.saying(
          template(name + ".status", until.status()),
          template(name + ".give-up", until.giveUpMessage()));
    }

    private TimeLimit limit(String name, TimeLimit limit) {
      return new TimeLimit(
          limit.length(), limit.upTo(), limit.unchecked().map(it -> text(name + ".unchecked", it)));
    }

    private Undo undo(String name, Undo undo) {
      return undo instanceof Undo.None none
          ? new Undo.None(text(name + ".undo", none.why()))
          : undo;
    }

    private List<Step.Case> cases(String name, List<Step.Case> cases) {
      List<Step.Case> all = new ArrayList<>();
      for (Step.Case one : cases) {
        String key = name + ".cases." + all.size();
        all.add(new Step.Case(one.when(), template(key, one.title()), one.steps()));
      }
      return all;
    }

    private Step ask(Step.Head head, Step.Ask ask) {
      String name = head.name();
      List<FormField> fields = new ArrayList<>();
      for (FormField field : ask.fields()) {
        String key = name + ".fields." + field.parameter().name();
        fields.add(
            new FormField(labelled(field.parameter(), key), field.preset(), field.choices()));
      }
      List<Template> checklist = new ArrayList<>();
      ask.checklist()
          .forEach(item -> checklist.add(template(name + ".checklist." + checklist.size(), item)));
      return new Step.Ask(
          head,
          template(name + ".text", ask.text()),
          ask.who(),
          fields,
          checklist,
          ask.within(),
          ask.onTimeout());
    }

    /** A field without a description is shown by its name; a translation describes it. */
    private Parameter labelled(Parameter field, String key) {
      String label = field.description().orElse(field.name());
      String translated = text(key, label);
      Optional<String> description =
          translated.equals(field.name()) ? field.description() : Optional.of(translated);
      return field.withDescription(description);
    }
  }
}
