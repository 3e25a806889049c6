package dev.tasuki.catalogue.script;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.VariantAnswer;
import dev.tasuki.catalogue.Variants;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The result of {@code script.read} and {@code script.run}. */
@TypeName("script.Result")
public record ScriptResult(
    @Describe(value = "The exit code, which is one of `exitCodes`.", example = "0") long exitCode,
    @Describe(
            value =
                "What the script wrote to `$TASUKI_OUTPUT`: the declared outputs with their types, or else a map of strings.",
            example = "{ percent: 81 }")
        @Bounds(max = "100")
        Map<String, Object> outputs,
    @Describe(value = "The end of the standard output, masked.", example = "Deleted 14 files")
        @Bounds(max = "16384")
        String stdout,
    @Describe(value = "The end of the standard error, masked.", example = "cache is empty")
        @Bounds(max = "16384")
        String stderr,
    @Describe(value = "The script wrote more than `stdout` and `stderr` hold.", example = "false")
        boolean truncated,
    @Describe(
            value = "The digest of the output in the payload store; empty if it is not stored.",
            example = "sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")
        @Bounds(max = "71")
        String evidence,
    @Describe(value = "Where the script ran.", example = "app-1.internal") @Bounds(max = "512")
        String place) {
  private static final String OUTPUTS = "outputs";

  public ScriptResult {
    outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
  }

  /** Gives the result the type that a step's {@code outputs} declare. */
  static Variants typedByOutputs() {
    return Variants.shapedBy(OUTPUTS, declared -> answer(DeclaredOutput.allOf(declared)));
  }

  private static VariantAnswer answer(SortedMap<String, DeclaredOutput> declared) {
    List<ValueType.Field> fields = new ArrayList<>();
    declared.forEach((name, output) -> fields.add(new ValueType.Field(name, output.valueType())));
    // Expressions tell records apart by their names.
    String suffix = declared.isEmpty() ? "" : "_" + Json.digest(fields).substring(7, 15);
    ValueType type =
        declared.isEmpty()
            ? new ValueType.Mapping(new ValueType.Text())
            : new ValueType.Structure("script.Outputs" + suffix, fields);
    return new VariantAnswer.OfFields(
        "script.Result" + suffix,
        new VariantAnswer.OfRecord(ScriptResult.class)
            .outputs().stream()
                .map(field -> field.name().equals(OUTPUTS) ? field.withType(type) : field)
                .toList());
  }
}
