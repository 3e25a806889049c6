package dev.tasuki.runbook.schema;

import static dev.tasuki.runbook.schema.SchemaParts.object;
import static dev.tasuki.runbook.schema.SchemaParts.orTemplate;
import static dev.tasuki.runbook.schema.SchemaParts.ref;
import static dev.tasuki.runbook.schema.SchemaParts.required;
import static dev.tasuki.runbook.schema.SchemaParts.schema;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.parse.shortform.ScriptDefaults;
import dev.tasuki.runbook.script.LiteralInputs;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The actions of the catalogue and their inputs. */
final class InputSchema {
  private static final String PARAMETER = "^\\$\\{ *params\\.[A-Za-z0-9]+ *\\}$";

  private InputSchema() {}

  /** Name → what it does. */
  private static Map<String, Object> names(Catalogue catalogue) {
    List<Object> names = new ArrayList<>();
    for (ActionContract<?, ?> contract : catalogue.all()) {
      names.add(schema("const", contract.name(), "description", contract.summary()));
    }
    return schema("oneOf", names);
  }

  /** Adds a definition for the inputs of each action, and one that chooses between them. */
  static void define(Catalogue catalogue, Map<String, Object> definitions) {
    definitions.put("action", names(catalogue));
    List<Object> choices = new ArrayList<>();
    Map<String, Object> calls = new LinkedHashMap<>();
    for (ActionContract<?, ?> contract : catalogue.all()) {
      List<Input> inputs = ContractSchema.of(contract).inputs();
      String name = "inputs." + contract.name();
      List<String> open =
          contract.variants().open().isPresent() ? contract.variants().by() : List.of();
      Map<String, Object> fields = fields("Inputs of " + contract.name() + ".", inputs, open);
      contract.variants().open().ifPresent(other -> known(fields, other.input(), inputs, open));
      boolean inherits = contract.name().equals(ListHosts.NAME);
      if (inherits) {
        fields.remove("required");
      }
      boolean isScript = ScriptRules.applyTo(contract.name());
      definitions.put(name, isScript ? script(contract.name(), inputs) : fields);
      calls.put(
          contract.name(),
          schema(
              "description",
              contract.summary(),
              "anyOf",
              List.of(
                  ref(name), schema("type", isScript ? List.of("string", "boolean") : "null"))));
      Map<String, Object> then = schema("properties", schema("with", ref(name)));
      if (!inherits && inputs.stream().anyMatch(Input::required)) {
        then.put("required", List.of("with"));
      }
      Map<String, Object> chosen = required("action");
      chosen.put("properties", schema("action", schema("const", contract.name())));
      choices.add(schema("if", chosen, "then", then));
    }
    definitions.put("inputsOfAction", schema("allOf", choices));
    definitions.put("actionAsKey", schema("properties", calls));
  }

  /** The inputs of scripts that a file, a group or a step can give to those inside it. */
  static Map<String, Object> scriptDefaults() {
    Map<String, Object> keys = new LinkedHashMap<>();
    for (String key : ScriptDefaults.KEYS) {
      keys.put(
          key,
          schema(
              "description",
              "The default of this input for the scripts inside; null removes an inherited one.",
              "anyOf",
              List.of(ref("inputs.script.run/properties/" + key), schema("type", "null"))));
    }
    return keys;
  }

  /** A step can only leave out the folder of its runbook. */
  static Map<String, Object> withoutFolder() {
    return schema(
        "description",
        "With null, the scripts here get no copy of the runbook's folder.",
        "type",
        "null");
  }

  /** A script may stand in a file, and the names of its variables are never computed. */
  private static Map<String, Object> script(String action, List<Input> inputs) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (Input input : inputs) {
      Map<String, Object> property = schema("description", description(input));
      property.putAll(value(input.type(), input));
      if (input.name().equals("outputs")) {
        property.put("additionalProperties", schema("enum", outputTypes()));
      } else if (input.type() instanceof ValueType.Mapping) {
        property.put(
            "additionalProperties", schema("type", List.of("string", "number", "boolean", "null")));
      }
      properties.put(input.name(), property);
      LiteralInputs.FILE_KEYS.forEach((key, gives) -> {
        if (gives.equals(input.name())) {
          properties.put(
              key,
              schema(
                  "description",
                  "A file beside the runbook that holds the " + gives + ".",
                  "type",
                  "string"));
        }
      });
    }
    properties.put(ScriptFolder.KEY, withoutFolder());
    Map<String, Object> fields = object("Inputs of " + action + ".", List.of(), properties);
    fields.put("not", required("script", "file"));
    return fields;
  }

  private static List<String> outputTypes() {
    return Stream.of(DeclaredOutput.Type.values())
        .flatMap(type -> Stream.of(type.word(), "optional " + type.word()))
        .filter(type -> ScriptRules.violations(Map.of("outputs", Map.of("name", type))).isEmpty())
        .toList();
  }

  /** Any value is right where another input, such as an apiVersion, says whose it is. */
  private static void known(
      Map<String, Object> fields, String opening, List<Input> inputs, List<String> open) {
    Map<String, Object> words = new LinkedHashMap<>();
    inputs.stream()
        .filter(input -> open.contains(input.name()))
        .forEach(input -> words.put(input.name(), constant(input)));
    fields.put("if", schema("not", required(opening)));
    fields.put("then", schema("properties", words));
  }

  private static Map<String, Object> fields(
      String description, List<Input> inputs, List<String> open) {
    Map<String, Object> properties = new LinkedHashMap<>();
    inputs.forEach(
        input -> properties.put(input.name(), input(input, open.contains(input.name()))));
    return object(
        description, inputs.stream().filter(Input::required).map(Input::name).toList(), properties);
  }

  private static Map<String, Object> input(Input input, boolean open) {
    Map<String, Object> schema = schema("description", description(input));
    if (open) {
      schema.put("anyOf", List.of(schema("enum", input.words()), schema("type", "string")));
    } else if (!input.words().isEmpty()) {
      schema.putAll(constant(input));
    } else {
      schema.putAll(input.constant() ? value(input.type(), input) : open(input.type(), input));
    }
    return schema;
  }

  /** One of a few words; in a block also a parameter, for which callers write one. */
  private static Map<String, Object> constant(Input input) {
    return schema(
        "anyOf",
        List.of(schema("enum", input.words()), schema("type", "string", "pattern", PARAMETER)));
  }

  private static String description(Input input) {
    return "%s%s%s"
        .formatted(
            input.description(),
            input.example().isEmpty() ? "" : " Example: " + input.example(),
            input
                .preset()
                .map(preset -> (input.example().isEmpty() ? "" : ".") + " Left out: " + preset)
                .orElse(""));
  }

  private static Map<String, Object> open(ValueType type, Input input) {
    return switch (type) {
      case ValueType.Text _,
          ValueType.Span _,
          ValueType.Moment _,
          ValueType.Secret _,
          ValueType.Dyn _ ->
          value(type, input);
      case ValueType.Int _,
          ValueType.Real _,
          ValueType.Bool _,
          ValueType.Listing _,
          ValueType.Mapping _,
          ValueType.Structure _ ->
          orTemplate(value(type, input));
      case ValueType.Maybe maybe -> open(maybe.of(), input);
    };
  }

  private static Map<String, Object> value(ValueType type, Input input) {
    return switch (type) {
      case ValueType.Text _, ValueType.Moment _, ValueType.Secret _ ->
          schema("type", List.of("string", "number", "boolean"));
      case ValueType.Span _ -> schema("type", "string", "pattern", SchemaParts.DURATION);
      case ValueType.Int _ -> schema("type", "integer");
      case ValueType.Real _ -> schema("type", "number");
      case ValueType.Bool _ -> schema("type", "boolean");
      case ValueType.Dyn _ -> schema();
      case ValueType.Listing list -> schema("type", "array", "items", open(list.of(), input));
      case ValueType.Mapping map ->
          schema("type", "object", "additionalProperties", open(map.of(), input));
      case ValueType.Structure _ -> fields(input.description(), input.fields(), List.of());
      case ValueType.Maybe maybe -> value(maybe.of(), input);
    };
  }
}
