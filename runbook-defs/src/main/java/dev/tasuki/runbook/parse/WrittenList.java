package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.stream.Collectors;

/** A list that is written in YAML where an expression may stand, as that expression. */
public final class WrittenList {
  private WrittenList() {}

  public static String expression(Listing list) {
    return list.items().stream()
        .filter(item -> !(item instanceof YamlNode.Nothing))
        .map(WrittenList::item)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String item(YamlNode item) {
    return switch (item) {
      case Listing inner -> expression(inner);
      case Mapping map ->
          map.entries().stream()
              .map(entry -> Json.write(entry.name()) + ": " + item(entry.value()))
              .collect(Collectors.joining(", ", "{", "}"));
      case Scalar scalar -> scalar(scalar);
      case YamlNode.Nothing _ -> "\"\"";
    };
  }

  private static String scalar(Scalar scalar) {
    TemplateText template = TemplateText.parse(scalar.text());
    if (template.flaw().isPresent() || template.literal().isPresent()) {
      return Json.write(
          scalar.value() instanceof String ? template.literal().orElse("") : scalar.value());
    }
    if (template.single().isPresent()) {
      return "(" + template.single().get().text() + ")";
    }
    return template.parts().stream()
        .map(part ->
            switch (part) {
              case TemplateText.Literal literal -> Json.write(literal.text());
              case TemplateText.Code code -> "string(" + code.text() + ")";
            })
        .collect(Collectors.joining(" + "));
  }
}
