package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads {@code ask}. */
public final class AskParser {
  private final FileContext file;

  public AskParser(FileContext file) {
    this.file = file;
  }

  public Optional<Step> ask(Step.Head head, MappingReader step) {
    Optional<OnTimeout> onTimeout = step.word("on-timeout", Keywords.ON_TIMEOUT);
    return step.mapping("ask").map(reader -> ask(head, step, reader, onTimeout));
  }

  private Step ask(
      Step.Head head, MappingReader step, MappingReader reader, Optional<OnTimeout> onTimeout) {
    String text = reader.requireText("text").orElse("");
    boolean written = reader.require("who").filter(Listing.class::isInstance).isPresent();
    List<Scalar> asked = reader.texts("who");
    asked.stream()
        .filter(one -> !ValueParser.isTemplate(one.text()))
        .forEach(group -> ValueParser.checkGroup(file, group, Text.of("subject.asked")));
    List<String> who = asked.stream().map(Scalar::text).toList();
    List<FormField> fields = new FormParser(file).fields(reader.entries("fields"));
    List<Template> checklist =
        reader.texts("checklist").stream().map(Scalar::text).map(Template::new).toList();
    Optional<Template> within = reader.text("within").map(Template::new);
    if (reader.find("within").isEmpty()) {
      file.misplaced(step, "on-timeout", Text.of("ask.without-within"));
    }
    reader.done();
    if (written && who.isEmpty()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace("who"),
          Text.of("ask.nobody"),
          Text.of("ask.nobody.hint"));
    }
    return new Step.Ask(
        head, new Template(text), who, fields, checklist, within, onTimeout.orElse(OnTimeout.HOLD));
  }
}
