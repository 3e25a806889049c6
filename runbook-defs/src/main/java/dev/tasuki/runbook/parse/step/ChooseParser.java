package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import java.util.List;
import java.util.Optional;

/** Reads {@code choose} and {@code otherwise}. */
public final class ChooseParser {
  private final StepParser steps;
  private final FileContext file;

  public ChooseParser(StepParser steps) {
    this.steps = steps;
    this.file = steps.file;
  }

  public Step choose(Step.Head head, MappingReader reader) {
    StepParser inside = steps.inside(head);

    List<YamlNode> items = reader.list("choose");
    List<Step.Case> cases =
        file.each(
            items,
            item ->
                MappingReader.of(item, Text.of("subject.case"), file.problems)
                    .map(one -> one(inside, one)));
    if (items.isEmpty() && reader.find("choose").map(Listing.class::isInstance).orElse(true)) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("choose"),
          Text.of("choose.empty"),
          Text.of("choose.empty.hint"));
    }
    if (reader.find("otherwise").isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("choose"),
          Text.of("choose.without-otherwise"),
          Text.of("choose.without-otherwise.hint"));
    }
    List<Step> otherwise = inside.steps(reader.list("otherwise"));
    Step.Group group = new GroupParser(steps).around(head, reader, otherwise);
    return new Step.Choose(
        head, cases, otherwise, group.cover(), group.timeout(), group.onTimeout());
  }

  private Step.Case one(StepParser inside, MappingReader reader) {
    Optional<String> when = reader.requireText("when");
    Optional<Template> title = reader.text("title").map(Template::new);
    List<YamlNode> items =
        reader.require("steps").map(node -> reader.list("steps")).orElse(List.of());
    List<Step> body = inside.steps(items);
    reader.done();
    return new Step.Case(new Expression(when.orElse("true")), title, body);
  }
}
