package dev.tasuki.runbook.parse.step;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.ValueParser;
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
        .forEach(group -> ValueParser.checkGroup(file, group, "who is asked,"));
    List<String> who = asked.stream().map(Scalar::text).toList();
    List<FormField> fields = new FormParser(file).fields(reader.entries("fields"));
    List<Template> checklist =
        reader.texts("checklist").stream().map(Scalar::text).map(Template::new).toList();
    Optional<Template> within = reader.text("within").map(Template::new);
    if (reader.find("within").isEmpty()) {
      file.misplaced(
          step, "on-timeout", "\"on-timeout\" of an \"ask\" needs a \"within\" in its mapping");
    }
    reader.done();
    if (written && who.isEmpty()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace("who"),
          "\"who\" names no group, so that nobody can answer",
          "write one or more groups: who: [\"@sre-oncall\"]");
    }
    return new Step.Ask(
        head, new Template(text), who, fields, checklist, within, onTimeout.orElse(OnTimeout.HOLD));
  }
}
