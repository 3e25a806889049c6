package dev.tasuki.activities.gitops.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A fault in a text or a list stays the same fault while its other lines and items change. */
class LinesAndItemsTest {
  private static final ObjectField FILE = field("text");
  private static final String GOOD = "host=db\npool=10\nlog=info\n";
  private static final String BAD = GOOD.replace("=db", "=bd");

  @Test
  void aLaterChangeOfTheNextLineIsKept() {
    assertThat(FieldItems.rebased(Map.of(FILE, GOOD), text(BAD), text(BAD.replace("10", "20"))))
        .isEqualTo(Map.of(FILE, GOOD.replace("10", "20")));
  }

  @Test
  void aSecondAttemptAtTheBadLineIsUndoneToo() {
    assertThat(FieldItems.rebased(Map.of(FILE, GOOD), text(BAD), text(BAD.replace("bd", "bb"))))
        .isEqualTo(Map.of(FILE, GOOD));
  }

  @Test
  void aBadItemIsFollowedToItsNewPosition() {
    assertThat(FieldItems.rebased(Map.of(item(1), "on"), list("a", "of"), list("new", "a", "of")))
        .isEqualTo(Map.of(item(2), "on"));
    assertThat(
            FieldItems.rebased(
                Map.of(item(0), "a", item(1), ""), list("bad", "a"), list("bad", "a", "new")))
        .isEqualTo(Map.of(item(0), "a", item(1), "new", item(2), ""));
  }

  @Test
  void aBadLineIsAFaultUntilItIsGone() {
    String attempt = GOOD.replace("=db", "=bb");
    List<FaultyValue> faults =
        FaultDigests.of(FILE, Map.of(FILE, GOOD), text(BAD), List.of(text(attempt)), "shop");

    assertThat(faults).hasSize(1).noneMatch(fault -> fault.toString().contains("host"));
    assertThat(Stream.of(BAD, "# Note\n  " + BAD.replace("10", "20"), attempt))
        .allMatch(text -> FaultDigests.isIn(faults.getFirst(), text(text)));
    assertThat(Stream.of(GOOD, GOOD.replace("=db", "=db2")))
        .noneMatch(text -> FaultDigests.isIn(faults.getFirst(), text(text)));
  }

  @Test
  void aLostLineIsAFaultUntilItIsBack() {
    String lacking = GOOD.replace("host=db\n", "");
    FaultyValue fault =
        FaultDigests.of(FILE, Map.of(FILE, GOOD), text(lacking), List.of(), "shop").getFirst();

    assertThat(FaultDigests.isIn(fault, text(lacking + "cache=on\n"))).isTrue();
    assertThat(FaultDigests.isIn(fault, text(lacking + "host=db\n"))).isFalse();
  }

  @Test
  void linesInTheWrongOrderAreToldByTheWholeText() {
    FaultyValue fault =
        FaultDigests.of(FILE, Map.of(FILE, "a\nb\n"), text("b\na\n"), List.of(), "shop").getFirst();

    assertThat(FaultDigests.isIn(fault, text("b\na\n"))).isTrue();
    assertThat(FaultDigests.isIn(fault, text("a\nb\n"))).isFalse();
  }

  @Test
  void aBadItemIsAFaultAtAnyPosition() {
    Map<ObjectField, String> wanted = Map.of(item(0), "a", item(1), "");
    List<FaultyValue> faults =
        FaultDigests.of(item(1), wanted, list("bad", "a"), List.of(), "shop");

    assertThat(faults)
        .hasSize(1)
        .allMatch(fault -> FaultDigests.isIn(fault, list("new", "a", "bad")))
        .noneMatch(fault -> FaultDigests.isIn(fault, list("new", "a")));
  }

  private static ObjectField field(String... path) {
    return new ObjectField("", "Settings/api", List.of(path));
  }

  private static ObjectField item(int position) {
    return field("list", String.valueOf(position));
  }

  private static RenderedObjects text(String text) {
    return new RenderedObjects(List.of(object().put("text", text)));
  }

  private static RenderedObjects list(String... items) {
    ObjectNode object = object();
    List.of(items).forEach(object.putArray("list")::add);
    return new RenderedObjects(List.of(object));
  }

  private static ObjectNode object() {
    ObjectNode object = Json.mapper().createObjectNode().put("kind", "Settings");
    object.putObject("metadata").put("name", "api");
    return object;
  }
}
