package dev.tasuki.activities.kubernetes.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectDifferencesTest {
  private static JsonNode read(String json) {
    return Json.read(json.replace('\'', '"'), JsonNode.class);
  }

  private static List<String> between(String before, String after) {
    return ObjectDifferences.between(read(before), read(after));
  }

  private static JsonNode data(int keys, String value) {
    ObjectNode object = Json.mapper().createObjectNode();
    ObjectNode data = object.putObject("data");
    for (int i = 0; i < keys; i++) {
      data.put("k%03d".formatted(i), value);
    }
    return object;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'spec': {'replicas': 2}} | {'spec': {'replicas': 3}} | spec.replicas: 2 → 3",
        "{'spec': {'a': 1}} | {'spec': {'a': 1, 'b': true}} | spec.b: none → true",
        "{'spec': {'a': 1, 'b': 2}} | {'spec': {'a': 1}} | spec.b: 2 → none",
        "{'spec': {'port': 80}} | {'spec': {'port': '80'}} | spec.port: 80 → \"80\"",
        "{'spec': {'a': {}}} | {'spec': {'a': null}} | spec.a: {} → null",
        "{'spec': {'c': [{'name': 'x', 'i': 1}]}} | {'spec': {'c': [{'name': 'x', 'i': 2}]}} | spec.c[x].i: 1 → 2",
        "{'spec': {'c': [1, 2]}} | {'spec': {'c': [1, 3]}} | spec.c[1]: 2 → 3",
        "{'metadata': {'labels': {'a.b/c': 'x'}}} | {'metadata': {'labels': {'a.b/c': 'y'}}} | metadata.labels[\"a.b/c\"]: \"x\" → \"y\""
      })
  void eachFieldThatDiffersIsALine(String before, String after, String line) {
    assertThat(between(before, after)).containsExactly(line);
  }

  @Test
  void whatTheServerKeepsByItselfIsNoDifference() {
    assertThat(
            between(
                "{'kind': 'A', 'metadata': {'name': 'a', 'resourceVersion': '1', 'generation': 1}}",
                "{'kind': 'A', 'metadata': {'name': 'a', 'resourceVersion': '2', 'generation': 2,"
                    + " 'managedFields': [{'manager': 'tasuki'}]}}"))
        .isEmpty();
  }

  @Test
  void containersThatChangePlacesAreNoDifference() {
    assertThat(
            between(
                "{'c': [{'name': 'x', 'i': 1}, {'name': 'y', 'i': 2}]}",
                "{'c': [{'name': 'y', 'i': 2}, {'name': 'x', 'i': 1}]}"))
        .isEmpty();
  }

  @Test
  void noKeyCanBeWrittenSoThatItHidesAnother() {
    assertThat(
            between(
                "{'a/': {'b/': 1}, 'a/\\\"][\\\"b/': 1}", "{'a/': {'b/': 2}, 'a/\\\"][\\\"b/': 1}"))
        .containsExactly("[\"a/\"][\"b/\"]: 1 → 2");
  }

  @Test
  void aCredentialIsShownToChangeAndNotShown() {
    List<String> lines =
        between(
            "{'kind': 'Secret', 'metadata': {'uid': 'u'}, 'data': {'a': 'b2xk', 'same': 'eA=='}}",
            "{'kind': 'Secret', 'metadata': {'uid': 'u'}, 'data': {'a': 'bmV3', 'same': 'eA=='}}");

    assertThat(lines)
        .singleElement()
        .asString()
        .matches("data\\.a: \\(hidden #[0-9a-f]{4}\\) → \\(hidden #[0-9a-f]{4}\\)");
    String[] marks = lines.getFirst().substring("data.a: ".length()).split(" → ", -1);
    assertThat(marks[0]).isNotEqualTo(marks[1]);
  }

  @Test
  void aNewSecretShowsItsKeysAndNothingOfItsValues() {
    assertThat(
            ObjectDifferences.of(
                read(
                    "{'apiVersion': 'v1', 'kind': 'Secret', 'metadata': {'name': 'k'},"
                        + " 'data': {'a': 'b2xk'}, 'stringData': {'b': 'old'}}")))
        .containsExactly("data.a: (hidden)", "stringData.b: (hidden)");
  }

  @Test
  void linesAfterTheHundredthAreCountedAndStillTell() {
    List<String> some = ObjectDifferences.between(data(150, "old"), data(150, "new"));
    List<String> others = ObjectDifferences.between(data(150, "old"), data(150, "newer"));

    assertThat(some).hasSize(100);
    assertThat(some.getLast()).startsWith("51 more fields (");
    assertThat(some.getLast()).isNotEqualTo(others.getLast());
  }

  @Test
  void aLongValueIsCutAndItsEndStillTells() {
    String start = "x".repeat(1_000_000);
    List<String> lines = ObjectDifferences.between(data(1, start + "a"), data(1, start + "b"));

    assertThat(lines)
        .singleElement()
        .asString()
        .hasSizeLessThan(300)
        .contains("1000003 characters");
    String[] shown = lines.getFirst().substring("data.k000: ".length()).split(" → ", -1);
    assertThat(shown[0]).isNotEqualTo(shown[1]);
  }

  @Test
  void nothingMovesATerminalOrReadsBackwards() {
    assertThat(ObjectDifferences.plain("a\u001b[2Jb\u202ec\u2028d\n", 80))
        .isEqualTo("a\\u001b[2Jb\\u202ec\\u2028d\\u000a");
    assertThat(ObjectDifferences.plain("abcdef", 3)).isEqualTo("abc…");
    assertThat(between("{'a': '\\u202e\\u0007'}", "{'a': 1}"))
        .singleElement()
        .asString()
        .doesNotContain("\u202e", "\u0007");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'kind': 'ConfigMap', 'data': {'DB_PASS': '%s'}} | false",
        "{'kind': 'ConfigMap', 'data': {'users.conf': 'admin %s'}} | false",
        "{'kind': 'ConfigMap', 'data': {'DB_HOST': '%s'}} | true",
        "{'spec': {'helm': {'parameters': [{'name': 'db.password', 'value': '%s'}]}}} | false",
        "{'spec': {'helm': {'parameters': [{'name': 'image.tag', 'value': '%s'}]}}} | true",
        "{'spec': {'postBuild': {'substitute': {'login': '%s'}}}} | false",
        "{'args': ['--salt', '%s']} | false",
        "{'args': ['--mode=%s']} | true",
        "{'containers': [{'name': 'auth', 'image': '%s'}]} | true",
        "{'webhooks': [{'name': 'a', 'failurePolicy': '%s'}]} | true",
        "{'env': [{'name': 'A', 'valueFrom': {'secretKeyRef': {'key': '%s'}}}]} | true"
      })
  void aValueIsHiddenAsItIsInGit(String object, boolean shown) {
    String after = object.formatted("hunter");
    assertThat(between(object.formatted("old"), after))
        .singleElement()
        .matches(line -> line.contains("hunter") == shown);
    assertThat(ObjectDifferences.of(read(after)).toString().contains("hunter")).isEqualTo(shown);
  }

  @Test
  void anApprovalOfOneHiddenFileDoesNotFitAnother() {
    String map = "{'kind': 'ConfigMap', 'data': {'Corefile': 'cache %d'}}";
    // With four digits, about seven pairs of these would be equal.
    assertThat(
            IntStream.rangeClosed(1, 1_000)
                .mapToObj(seconds -> between(map.formatted(seconds), map.formatted(0)).getFirst()))
        .doesNotHaveDuplicates()
        .noneMatch(line -> line.contains("cache"));
  }

  @Test
  void controlCharactersInAVisibleValueAreEscaped() {
    assertThat(between("{'spec': {'note': 'a'}}", "{'spec': {'note': 'b\\u001b\\u202e'}}"))
        .singleElement()
        .asString()
        .contains("\"b")
        .doesNotContain("\u001b", "\u202e");
  }
}
