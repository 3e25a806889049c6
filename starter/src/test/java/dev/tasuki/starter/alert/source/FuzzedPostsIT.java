package dev.tasuki.starter.alert.source;

import static dev.tasuki.starter.alert.source.SamplePosts.NOW;
import static dev.tasuki.starter.alert.source.SamplePosts.alert;
import static dev.tasuki.starter.alert.source.SamplePosts.configured;
import static dev.tasuki.starter.alert.source.SamplePosts.plain;
import static dev.tasuki.starter.alert.source.SamplePosts.read;
import static dev.tasuki.starter.alert.source.SamplePosts.sample;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Whatever is made of a sample is read or refused, and never a mistake of Tasuki. */
@Tag(LongSuite.RANDOM)
final class FuzzedPostsIT {
  static final List<String> NAMES =
      Stream.concat(AlertSettings.SOURCES.stream(), Stream.of("cloudwatch", "mapped")).toList();
  static final int ROUNDS =
      Integer.getInteger("tasuki.fuzz.rounds", LongSuite.isRunning() ? 100_000 : 1_000);
  private static final JsonNode ODD =
      Json.read(
          """
          [null, true, -1, 1e999, 99999999999999999999, "", "\\u0000\\ud800", "${x}", "%s", "arn:::::", "arn:a:eks:::/", "{",
           "+999999999-12-31T23:59:59-18:00", "9999999999999", [], [null], [[{}]], {}, {"": null}]
          """,
          JsonNode.class);

  @ParameterizedTest
  @FieldSource("NAMES")
  void aChangedSampleIsReadOrRefused(String name, @TempDir Path folder) throws IOException {
    Integration to =
        name.equals("mapped")
            ? configured(
                folder,
                "source: generic, tokens: [env:T], window: 1m, mapping: { each: body.data.countries, name: body.type, id: item, since: body.time, summary: 'body.id + body.subject' }")
            : plain(name.equals("cloudwatch") ? "eventbridge" : name);
    JsonNode sample = Json.read(sample(name.equals("mapped") ? "generic" : name), JsonNode.class);
    Random random = new Random(Long.getLong("tasuki.fuzz.seed", 1));
    int refused = 0;
    for (int round = 0; round < ROUNDS; round++) {
      ByteString body = damaged(changed(sample.deepCopy(), random), random);
      try {
        for (Alert alert : read(new AlertDelivery(to, Map.of(), body, NOW)).alerts()) {
          assertThat(Values.fromCel(alert.asSeenByTriggers())).isPresent();
          assertThat(alert.name() + alert.identity() + alert.summary())
              .hasSizeLessThan(1_000)
              .doesNotContain("\0");
        }
      } catch (RunbookException e) {
        assertThat(e.error()).isEqualTo(RunbookError.USAGE_WRONG);
        assertThat(e.getMessage()).hasSizeLessThan(700);
        refused++;
      } catch (RuntimeException e) {
        throw new AssertionError(body.toStringUtf8(), e);
      }
    }
    assertThat(refused).isBetween(ROUNDS / 10, ROUNDS * 9 / 10);
  }

  private static JsonNode changed(JsonNode node, Random random) {
    if (random.nextInt(15) == 0) {
      return random.nextInt(20) == 0
          ? TextNode.valueOf("[P1] :,".repeat(2_000))
          : ODD.get(random.nextInt(ODD.size()));
    }
    if (node instanceof ObjectNode object) {
      object.properties().removeIf(_ -> random.nextInt(40) == 0);
      object.properties().forEach(field -> field.setValue(changed(field.getValue(), random)));
    } else if (node instanceof ArrayNode list) {
      IntStream.range(0, list.size())
          .forEach(index -> list.set(index, changed(list.get(index), random)));
    }
    return node;
  }

  private static ByteString damaged(JsonNode node, Random random) {
    byte[] bytes = node.toString().getBytes(UTF_8);
    if (random.nextInt(5) == 0) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return ByteString.copyFrom(
        bytes, 0, random.nextInt(10) == 0 ? random.nextInt(bytes.length) : bytes.length);
  }
}
