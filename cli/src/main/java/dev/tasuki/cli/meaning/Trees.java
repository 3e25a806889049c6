package dev.tasuki.cli.meaning;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.SortedMap;

/** Definitions as trees of JSON, without their titles. */
final class Trees {
  private static final TypeReference<SortedMap<String, Object>> TREE = new TypeReference<>() {};
  private static final ObjectMapper WHOLE = Json.mapper().copy();
  private static final ObjectMapper OWN = Json.mapper().copy();

  static {
    ignore(
        WHOLE,
        List.of(Step.Head.class, Step.Case.class, RunbookDefinition.class, GuardDefinition.class),
        "title");
    ignore(OWN, List.of(Step.Head.class), "title", "name", "named");
    ignore(OWN, List.of(Cover.class), "finally");
    ignore(OWN, List.of(RunbookDefinition.class), "title", "body", "cover");
    ignore(
        OWN,
        List.of(
            Step.Block.class,
            Step.Group.class,
            Step.Loop.class,
            Step.Parallel.class,
            Step.Choose.class,
            Step.Case.class,
            Undo.BySteps.class,
            GuardDefinition.class),
        "title",
        "steps",
        "branches",
        "otherwise");
  }

  private Trees() {}

  private static void ignore(ObjectMapper mapper, List<Class<?>> types, String... keys) {
    for (Class<?> type : types) {
      mapper
          .configOverride(type)
          .setIgnorals(JsonIgnoreProperties.Value.forIgnoredProperties(keys));
    }
  }

  static SortedMap<String, Object> whole(Object definition) {
    return WHOLE.convertValue(definition, TREE);
  }

  /** Also without a step's name, and without the steps inside. */
  static SortedMap<String, Object> own(Object stepOrDefinition) {
    return OWN.convertValue(stepOrDefinition, TREE);
  }
}
