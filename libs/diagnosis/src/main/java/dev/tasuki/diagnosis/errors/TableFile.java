package dev.tasuki.diagnosis.errors;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads a YAML file of a table that teams can add rows to, and says where it is wrong. */
public final class TableFile {
  private TableFile() {}

  /**
   * The file as this record.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  public static <T> T parse(String yaml, Class<T> type) {
    try {
      Object tree =
          new Load(YamlSettings.forLength(yaml.length()).setMaxAliasesForCollections(0).build())
              .loadFromString(yaml);
      if (!(tree instanceof Map<?, ?>)) {
        throw invalid(Text.of("diagnosis.rows-none"));
      }
      return Json.mapper()
          .readerFor(type)
          .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .with(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          .readValue(Json.mapper().<JsonNode>valueToTree(tree));
    } catch (JsonMappingException e) {
      String place =
          e.getPath().stream()
              .map(step ->
                  step.getFieldName() == null
                      ? String.valueOf(step.getIndex() + 1)
                      : step.getFieldName())
              .collect(Collectors.joining("."));
      throw invalid(Text.of("diagnosis.rows-field", ShortText.of(place, 100)));
    } catch (YamlEngineException | IOException | IllegalArgumentException e) {
      throw invalid(
          Text.of(
              "diagnosis.rows-syntax",
              ShortText.of(String.valueOf(e.getMessage()).replaceAll("\\s+", " "), 200)));
    }
  }

  public static RunbookException invalid(Text why) {
    return new RunbookException(RunbookError.INPUT_INVALID, why);
  }
}
