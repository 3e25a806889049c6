package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.catalogue.kubernetes.ListObjects;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import dev.tasuki.catalogue.probe.TcpProbe;
import dev.tasuki.catalogue.systems.DoTask;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InputsTest {
  private static DrainNode.Input drain(Map<String, Object> given) {
    return Inputs.decode(DrainNode.CONTRACT, new TreeMap<>(given));
  }

  @Test
  void whatIsLeftOutTakesItsPresetOrIsAbsent() {
    DrainNode.Input input = drain(Map.of("node", "n1"));

    assertThat(input.within()).isEqualTo(Duration.ofMinutes(20));
    assertThat(input.force()).isFalse();
    assertThat(input.gracePeriod()).isEmpty();
  }

  @Test
  void durationsComeAsPeopleWriteThemOrAsIso() {
    assertThat(drain(Map.of("node", "n1", "gracePeriod", "60s")).gracePeriod())
        .contains(Duration.ofSeconds(60));
    assertThat(drain(Map.of("node", "n1", "within", "PT1H")).within())
        .isEqualTo(Duration.ofHours(1));
  }

  @Test
  void enumsAndListsAreRead() {
    ListObjects.Input input =
        Inputs.decode(
            ListObjects.CONTRACT,
            new TreeMap<>(Map.of("kind", "Node", "labelKeys", List.of("zone"))));

    assertThat(input).isEqualTo(new ListObjects.Input("Node", "", "", "", "", List.of("zone")));
  }

  @Test
  void mapsMayBeLeftOutAndAreBoundedByHowManyEntriesTheyHave() {
    Map<String, Object> asked = Map.of("text", "Do it.", "who", List.of("@sre"));
    assertThat(task(asked).fields()).isEmpty();

    Map<String, String> fields = Map.of("record", "The new value of the record.");
    SortedMap<String, Object> more = new TreeMap<>(asked);
    more.put("fields", fields);
    assertThat(task(more).fields()).isEqualTo(fields);
  }

  private static DoTask.Input task(Map<String, Object> given) {
    return Inputs.decode(DoTask.CONTRACT, new TreeMap<>(given));
  }

  @Test
  void whatIsMissingUnknownOrOutOfBoundsIsNamed() {
    refused(Map.of(), "input \"node\" is missing");
    refused(Map.of("node", "n1", "forse", true), "there is no input \"forse\"");
    refused(Map.of("node", "N1; rm -rf /"), "input \"node\" is \"N1; rm -rf /\"");
    refused(
        Map.of("node", "n1", "within", "4h"),
        "input \"within\" is 4h, expected at least 1s and at most 3h");
    refused(Map.of("node", "n1", "within", "0s"), "input \"within\" is 0s, expected at least 1s");
    refused(Map.of("node", "n1", "within", "90"), "has no unit");
    refused(Map.of("node", "n1", "force", "perhaps"), "\"force\" is \"perhaps\", expected bool");
  }

  @Test
  void whatATemplateGivesAsAnotherTypeCountsByItsValue() {
    assertThat(drain(Map.of("node", 17, "force", "True")))
        .isEqualTo(drain(Map.of("node", "17", "force", true)));
    assertThat(port("443")).isEqualTo(443);
    assertThat(port(443.0)).isEqualTo(443);
    assertThatThrownBy(() -> port("99999")).hasMessageContaining("at most 65535");
    assertThatThrownBy(() -> port(443.5)).hasMessageContaining("expected int");
  }

  private static long port(Object given) {
    return Inputs.decode(TcpProbe.CONTRACT, new TreeMap<>(Map.of("host", "db", "port", given)))
        .port();
  }

  private static void refused(Map<String, Object> given, String complaint) {
    assertThatThrownBy(() -> drain(given))
        .isInstanceOf(RunbookException.class)
        .hasMessageStartingWith("kubernetes.drain-node cannot be called: ")
        .hasMessageContaining(complaint);
  }
}
