package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.TimeLimit;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.ValueParser;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import java.util.List;
import java.util.Optional;

/** Reads {@code gate}: its approval request alone, or a mapping. */
final class GateParser {
  private final FileContext file;

  GateParser(FileContext file) {
    this.file = file;
  }

  Optional<Gate> gate(MappingReader step) {
    Optional<YamlNode> node = step.find("gate");
    if (node.isPresent() && node.get() instanceof YamlNode.Mapping) {
      return MappingReader.of(node.get(), Text.of("subject.gate"), file.problems)
          .map(this::mapping);
    }
    return step.text("gate")
        .map(ask -> new Gate(new Template(ask), List.of(), Optional.empty(), OnDenied.UNDO));
  }

  private Gate mapping(MappingReader reader) {
    String ask = reader.requireText("ask").orElse("");
    List<String> approvers =
        ValueParser.groups(file, reader, "approvers", Text.of("subject.approver"));
    Gate gate =
        new Gate(
            new Template(ask),
            approvers,
            reader.duration("expires"),
            reader.word("on-denied", Keywords.ON_DENIED).orElse(OnDenied.UNDO),
            limit(reader));
    reader.done();
    return gate;
  }

  private static Optional<TimeLimit> limit(MappingReader reader) {
    Optional<Template> upTo = reader.text("up-to").map(Template::new);
    Optional<String> unchecked = reader.text("unchecked");
    return (upTo.isPresent() || unchecked.isPresent()
            ? reader.requireText("for")
            : reader.text("for"))
        .map(length -> new TimeLimit(new Template(length), upTo, unchecked));
  }
}
